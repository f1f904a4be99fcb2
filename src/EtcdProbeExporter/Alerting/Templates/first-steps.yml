# The first step for each alert. A key lists the causes that a step applies to; "otherwise" is the default and ends the alert description.
# {endpoint}, {member}, {node} and {cluster} are replaced with their values.
# The exporter does not know the platform. A step that changes members, flags, certificates, backups or the release must therefore refer to a
# runbook that covers OpenShift, where an operator owns them.
EtcdAlarmCorrupt:
  data_differ: "Replace member {member}: its data differs from the majority. Take a snapshot of another member first, then follow the runbook MemberWillNotStart."
  data_agree: "Disarm the alarm with etcdctl alarm disarm. The exporter compared the hashes of all members, and they match."
  alarm_is_over: "Cause not determined. Read the log output of member {member} on node {node}. It has not applied recent entries, which points to its disk or its peer connections."
  alarm_disarmed: "Wait for the next probes. The alarm has been disarmed."
  corrupt: "Cause not determined. Compare the members at one revision with etcdctl endpoint hashkv --rev, and read their log output. Do not restart or defragment a member yet."
  otherwise: "Do not restart or defragment any member. Back up every member's data directory, then run etcdctl endpoint hashkv to find the member whose data differs."
EtcdAlarmNoSpace:
  alarm_is_over: "Cause not determined. Read the log output of member {member} on node {node}. It has not applied recent entries, which points to its disk or its peer connections."
  alarm_disarmed: "Wait for the next probes. The alarm has been disarmed."
  space_available: "Disarm the alarm with etcdctl alarm disarm. Every member's database is below its quota."
  no_space: "Free database space: most of the file is in use. Find what fills it, then compact, delete data (on Kubernetes, with kubectl) or raise the quota. The runbook DatabaseSpace has the remaining steps."
  fragmented: "Free database space: defragment one member at a time, the leader last, then disarm the alarm. Much of the file is unused."
  otherwise: "Find what fills the database. Raise the quota as the runbook describes, or delete data (on Kubernetes, with kubectl), compact and defragment. Then disarm the alarm."
EtcdBackendCommitSlow:
  otherwise: "Reduce other I/O on the disk of node {node}. If member {member} is the leader and another member has a healthy disk, transfer leadership (etcdctl move-leader)."
EtcdBackupOld:
  not_listed: "Find out why the exporter cannot list the backups of cluster {cluster}. Check for a hung or missing mount, a changed path, or missing permissions."
  otherwise: "Take a manual backup of cluster {cluster}, as the runbook describes for your platform. Then find out why the scheduled backup is missing."
EtcdBackupSmall:
  otherwise: "Verify the checksum of the latest backup of cluster {cluster}. If it is wrong, take a new backup."
EtcdCertificateExpiring:
  client: "Renew the server certificate of {endpoint}, or its CA if the CA is expiring, as the runbook describes for your platform. etcd needs a restart only for a new CA."
  peer: "Renew the peer certificate of member {member}, or its CA if the CA is expiring, as the runbook describes for your platform. etcd needs a restart only for a new CA."
  credentials: "Correct the exporter's credential files: the CA, certificate and key must match. The exporter reloads them automatically."
  otherwise: "Renew the exporter's client certificate for cluster {cluster}. The exporter reloads the files automatically."
EtcdClusterReadsFailing:
  otherwise: "Repair the first problem shown on the status page or by etcd-probe-exporter check. Never restart more than one member at a time."
EtcdClusterWritesFailing:
  otherwise: "Repair the first problem shown on the status page or by etcd-probe-exporter check. Never restart more than one member at a time."
EtcdConsistencyViolation:
  data_differ: "Replace member {member}: its data differs from the majority. Take a snapshot of another member first, then follow the runbook MemberWillNotStart."
  otherwise: "Do not restart or defragment any member. Back up every member's data directory, then compare the members at one revision with etcdctl endpoint hashkv --rev."
EtcdDatabaseFillingUp:
  not_compacted: "Free database space: compact the history with etcdctl compaction, and enable auto-compaction. Then defragment one member at a time. The runbook DatabaseSpace has the commands."
  otherwise: "Find what fills the database, and stop its growth. Defragmentation helps only if the size in use is well below the quota."
EtcdDatabaseFragmented:
  otherwise: "Defragment member {member} during low traffic, while all other members are healthy. The member serves no requests during defragmentation."
EtcdDatabaseGrowing:
  otherwise: "Check whether cluster {cluster} is being compacted. If not, enable auto-compaction as the runbook describes. Otherwise, find the client whose data keeps growing."
EtcdDatabaseQuotaLow:
  not_compacted: "Free database space: compact the history with etcdctl compaction, and enable auto-compaction. Then defragment one member at a time. The runbook DatabaseSpace has the commands."
  otherwise: "Find what fills the database, then compact, delete data (on Kubernetes, with kubectl) or raise the quota as the runbook describes. Defragmentation helps only if much of the file is unused."
EtcdDiskSpaceLow:
  otherwise: "Free up space on the file system that holds etcd's data directory, or expand it. Do not delete files in the data directory."
EtcdDiskStalled:
  otherwise: "Check the disk and the kernel log on node {node}, and run etcd-probe-exporter check."
EtcdEndpointDown:
  frozen: "Restart member {member} on node {node}: it does not respond to any request. If the process does not exit, its disk is likely hung and the node needs a reboot."
  silent, unresponsive: "Cause not determined. Read the log output of member {member} on node {node}, and look up its last lines in the runbook MemberWillNotStart."
  not_joined: "Check that the other members are running, and start any that is not. Otherwise, look up the last log lines of member {member} in the runbook MemberWillNotStart. Do not restart it."
  not_serving: "Cause not determined. Read the log output of member {member} on node {node}, which may be catching up or exiting. Also check its listen address and the firewall."
  restarting: "Cause not determined. Check the kernel log of node {node} and the container's last state for an OOM kill. Otherwise, look up the last log lines of member {member} in the runbook MemberWillNotStart."
  down: "Start member {member} on node {node}: nothing is listening at {endpoint}. If it exits again, look up its last log lines in the runbook MemberWillNotStart."
  down_after_disk_stall: "Repair or replace the disk of node {node}, then start member {member}. Its WAL was blocked before it went down; if the disk is healthy, check its log reader."
  cut_from_clients: "Restore connectivity to {endpoint}: check firewalls, proxies and the open file limit of etcd. Do not restart member {member}; its peers still receive its messages."
  removed: "Correct the exporter's configuration: remove {endpoint}. Its member was removed from the cluster."
  closed_to_new_clients: "Restore connectivity to {endpoint} for new connections. Check firewall rules, the connection tracking table on node {node}, and the open file limit."
  no_backend: "Restore connectivity from {endpoint} to the members. The endpoint is a proxy or load balancer with no available backend."
  part_hangs: "Cause not determined. Check each member behind {endpoint} at its own address. One of them is likely unresponsive."
  name_server_silent: "Repair the DNS server that the exporter uses. Do not restart the members; they may be healthy."
  name_unknown: "Correct the host name of {endpoint} in the exporter's configuration or in DNS. Do not restart the member; it may be healthy."
  wrong_scheme: "Correct the scheme of {endpoint} in the exporter's configuration: https:// if it uses TLS, otherwise http://. A load balancer without a backend can look the same."
  not_etcd: "Correct the port of {endpoint} in the exporter's configuration. It must be etcd's client port, usually 2379."
  no_client_certificate: "Correct the exporter's credentials: {endpoint} requires a client certificate. Set cert_file and key_file, or --cert and --key."
  client_certificate_expired: "Renew the exporter's client certificate. The exporter reloads the files automatically, and etcd needs no change."
  client_certificate_refused: "Correct the exporter's client certificate. It must allow client authentication and be signed by a CA that {endpoint} trusts."
  certificate_expired: "Renew the server certificate of {endpoint}, as the runbook EtcdCertificateExpiring describes for your platform. etcd loads a renewed certificate without a restart."
  certificate_of_another_name: "Correct the exporter's configuration: address {endpoint} by a name listed in its certificate, or set server_name to such a name."
  certificate_untrusted: "Correct the exporter's credentials: set ca_file or --cacert to the CA of {endpoint}."
  no_user: "Correct the exporter's credentials: {endpoint} requires a user. Set auth in the configuration file, or --user."
  unauthorized: "Correct the exporter's etcd user: check its role, and its password if it has one. Without a password, the user is the CN of the client certificate. Do not restart etcd."
  tls_error: "Cause not determined. Inspect the TLS handshake of {endpoint} with openssl s_client."
  leader_changed: "Wait for the next probes. Member {member} has a leader again."
  cut_from_peers: "Repair the peer connection of member {member}: no heartbeats reach it. Its log output shows whether the network (port 2380), a peer URL or a certificate is at fault."
  defragmenting: "Wait until member {member} has finished defragmenting. Until then, do not restart it or defragment another member."
  not_judged: "Wait for the first probes of {endpoint}. They complete within one interval plus the timeout."
  unknown: "Cause not determined. Check the latest probe results of {endpoint} on the status page, and read the log output of member {member}."
  unreachable: "Cause not determined. Check whether node {node} is up and etcd is running there. If so, check the firewalls and routes to {endpoint}."
  down_with_full_disk: "Free disk space on node {node}, then start member {member}. Do not delete files in its data directory."
  no_leader: "Cause not determined. Read the log output of member {member} on node {node} for peer connection errors and slow fdatasync. The other members have a leader."
  otherwise: "Read the log output of member {member} on node {node} to find out why it is flapping. Do not restart the other members."
EtcdEndpointReadStalled:
  part_hangs: "Cause not determined. Check each member behind {endpoint} at its own address. One of them is likely unresponsive."
  otherwise: "Cause not determined. Read the log output of member {member} on node {node}. ReadIndex warnings point to the leader or the peer network, and no recent output to a blocked log reader."
EtcdEndpointWriteStalled:
  entries_lost: "Cause not determined. Test the peer network of node {node} with large packets to check the MTU, and check that the log output of member {member} is not blocked."
  log_stands, log: "Cause not determined. Check the disk of node {node} (iostat -x, dmesg), and the log output of member {member} for peer errors."
  disk_hangs: "Stop member {member} on node {node}: its WAL is blocked, likely by the disk. If a Kubernetes API server uses only this member, also take it out of its load balancer."
  applies_nothing, apply: "Cause not determined. Read the log output of member {member}, and check the CPU and disk of node {node}. Do not restart it: a large delete or compaction would start over."
  backend_hangs, backend, database, disk: "Cause not determined. Check the disk of node {node} (iostat -x, dmesg), and the log output of member {member} for a defragmentation, snapshot or large request."
  nothing_applied, cluster: "Wait, and do not restart any member. All members are likely applying a large delete or compaction, which would start over after a restart."
  nothing_committed: "Cause not determined. Read the leader's log output: slow fdatasync points to the disks. If there is none, test the peer network (port 2380) with large packets to check the MTU."
  rejoins: "Wait 30 seconds. Member {member} is likely catching up with the leader."
  slow_peers: "Cause not determined. No disk is slow, so check the peer network (port 2380) for packet loss and latency, and the CPU load of node {node} and of the leader."
  part_hangs: "Cause not determined. Check each member behind {endpoint} at its own address. One of them is likely unresponsive."
  otherwise: "Cause not determined. Read the log output of member {member} on node {node}: slow fdatasync points to its disk, peer errors to the network, and slow applies to expensive requests."
EtcdFaultToleranceExhausted:
  otherwise: "Repair the unavailable member. Do not restart or upgrade any other member until it is back."
EtcdFrequentLeaderChanges:
  repeated_elections: "Check the peer network (port 2380) for latency spikes and packet loss. Then check that --election-timeout is at least ten times the highest peer RTT."
  otherwise: "Cause not determined. Compare the members' WAL fsync latency and peer RTT on the Disk and network dashboard, then check their CPU load and throttling."
EtcdHeartbeatsLate:
  otherwise: "Cause not determined. Check the WAL fsync latency of member {member}, and the CPU load and throttling on node {node}."
EtcdLargePacketsLost:
  otherwise: "Restore connectivity to {node} for large packets: lower the interface MTU on both sides to the path MTU, and allow ICMP, as the runbook describes."
EtcdLearnerLagging:
  behind: "Check whether member {member} is catching up. If it is not, check the disk of node {node} and its network path to the leader."
  otherwise: "Promote member {member}, or remove it if it is not needed. Read the runbook first, because some platforms promote learners themselves."
EtcdLeaseFailing:
  not_renewed: "Cause not determined. Test a new connection from node {node} to the leader's peer port (2380), and read the log output of member {member} for certificate errors."
  ended_early: "Make clients reacquire their etcd locks and leader elections, because two clients may hold the same one. Upgrade etcd as the runbook describes if it is older than 3.4.31 or 3.5.13."
  leader_hangs: "Wait for the leader to recover, because it renews the leases of all members. Repair the leader first; the peer network needs no change."
  otherwise: "Count the leases with etcdctl lease list. If there are tens of thousands, stop the client that creates them. Otherwise, transfer leadership to another member."
EtcdMemberListMismatch:
  not_probed, learner_not_probed: "Add the missing member to the exporter's endpoints for cluster {cluster}, or set discover: true to follow the member list."
  not_in_member_list: "Correct the exporter's configuration: delete the endpoint of the removed member."
  never_started: "Start the newly added member {member}, as the runbook MemberWillNotStart describes. Unless it is a learner, it already counts toward the quorum size."
  learner_disagrees: "Wait a few minutes for the promotion to complete. If the member still disagrees with the member list, read its log output."
  duplicate_member: "Correct the exporter's configuration: list each member once, by its own address and not through a load balancer."
  original_cluster: "Check whether the other members were restored on purpose. If not, they likely lost their data: stop all writing clients and back up the data directory on node {node}."
  foreign, foreign_cluster: "Correct the address in the exporter's configuration. If the address is right, that member was started as a separate cluster: keep clients from writing to it."
  otherwise: "Compare etcdctl member list with the exporter's endpoints. Correct the exporter's configuration, not the member list."
EtcdNoLeader:
  otherwise: "Cause not determined. Read the members' log output for peer connection errors (port 2380), certificate errors and slow fdatasync. If a member is down, start it first."
EtcdOpenFilesHigh:
  otherwise: "Find the client that holds the most connections to member {member}: on node {node}, ss -tn lists them. Fix that client, or raise the member's open file limit as the runbook describes."
EtcdPeerNetworkSlow:
  slow_peer_link: "Check the network between node {node} and the other members (port 2380) for saturation, packet loss and latency. Do not restart member {member}."
  otherwise: "Check the network link of node {node} for errors and saturation. If it is healthy, check the CPU load of both members, because a starved member also responds late."
EtcdProbeBucketsMissing:
  otherwise: "Set always_scrape_classic_histograms: true in the Prometheus scrape job. Before Prometheus 3, the option is scrape_classic_histograms."
EtcdProbeConfigRefused:
  otherwise: "Correct the configuration errors listed in the exporter's log output. By default, the exporter reloads the file within 30 seconds, without a restart."
EtcdProbeDiskSlow:
  otherwise: "Find the other processes that write to the disk of that node, and stop them or move them to another disk."
EtcdProbeExporterDown:
  otherwise: "Start the exporter again. If it exits immediately, its log output names the invalid setting."
EtcdProbeExporterIsolated:
  otherwise: "Read the failure reasons on this exporter's status page, then check its network path, credentials and CPU limit. Do not restart etcd because of this alert."
EtcdProbeInternalError:
  otherwise: "Report the internal error from the exporter's log output as a bug, and restart the exporter if the errors continue. etcd needs no action."
EtcdProbeShardMissing:
  otherwise: "Find the ordinal that etcd_probe_exporter_shard_ordinal lacks, then start that shard or restore its scrape target."
EtcdProbeShardsDisagree:
  otherwise: "Complete or roll back the rollout, so that all shards run with the same --total-shards."
EtcdProbeSlowWrites:
  slow_no_more: "Wait. Writes through {endpoint} are completing in time again."
  part_slow: "Cause not determined. Check each member behind {endpoint} at its own address to find the one that is unresponsive or slow."
  slow_way: "Cause not determined. Requests that need no disk are also slow, so check the network path to {endpoint} and the CPU load of node {node}."
  slow_peers: "Cause not determined. No disk is slow, so check the peer network (port 2380) for packet loss and latency, and the CPU load of node {node} and of the leader."
  client_load: "Find the client that sends the additional requests to member {member}, and throttle or fix it. On node {node}, ss -tin shows the bytes for each connection."
  cpu_starvation: "Check the CPU limit and throttling of member {member}, and the CPU load and steal time of node {node}. A member that lacks CPU also logs slow disk warnings."
  slow_with_leader: "Cause not determined. Check the leader first: it is also slow, and writes through every member wait for it."
  slow: "Cause not determined. Read the log output of member {member} on node {node}: slow fdatasync points to its disk, peer errors to the network, and slow applies to expensive requests."
  otherwise: "Cause not determined. Starting with the leader, compare the members' CPU load and throttling, WAL fsync latency and peer RTT."
EtcdProbeStale:
  otherwise: "Remove or double the exporter's CPU limit if it is throttled. Otherwise, restart the exporter. Meanwhile, run etcd-probe-exporter check to see the state of etcd."
EtcdProbeWatchdog:
  otherwise: "No action is needed. This alert always fires; only its absence indicates a problem."
EtcdQuorumLost:
  otherwise: "Bring the unavailable members back, starting with the easiest. Do not delete any data directory. The cluster recovers as soon as a majority is running."
EtcdSnapshotSendFailing:
  otherwise: "Cause not determined. Search the log output of both members for database snapshot, and check that the receiver has free space for twice the size of the database."
EtcdSplitBrain:
  suspected: "Wait 1 minute, then run etcd-probe-exporter check again. An election in progress may resolve this. Do not restart or remove any member."
  otherwise: "Check first that every configured endpoint belongs to cluster {cluster}. If they all do, stop all writing clients and back up every data directory before you restart anything."
EtcdStaleLeader:
  otherwise: "Cause not determined. Read the log output of the member that still claims leadership, and check its disk (iostat -x, dmesg) and CPU. It cannot commit writes."
EtcdTermDivergence:
  otherwise: "Find the member with the lowest term with etcd-probe-exporter check, and read its log output. Do not remove it."
EtcdVersionsDiffer:
  loses_data: "Compare the members' data at one revision with etcdctl endpoint hashkv --rev. Then upgrade to the fixed patch release or later, one member at a time, as the runbook describes."
  otherwise: "Finish the upgrade one member at a time, as the runbook describes. Wait until each member is healthy before you continue."
EtcdWalFsyncSlow:
  otherwise: "Reduce other I/O on the disk of node {node}. If member {member} is the leader and another member has a healthy disk, transfer leadership (etcdctl move-leader)."
EtcdWatchStalled:
  otherwise: "Cause not determined. Run etcdctl watch against {endpoint} while you write a key, and read the log output of member {member} on node {node}."
EtcdWatchStarved:
  otherwise: "Configure a separate HTTP listener (listen-client-http-urls) as the runbook describes, one member at a time, starting on {node}. /health and /metrics move to that listener."
EtcdWatchersSlow:
  otherwise: "Find the client that is not reading its watches: on node {node}, ss -tn shows a full Send-Q. Restart that client, not the member."
EtcdWriteErrorBudgetBurn:
  otherwise: "Run etcd-probe-exporter report --since 6h, and repair the member that appears in the most incidents."
EtcdWriteLatencyBudgetBurn:
  otherwise: "Cause not determined. Starting with the leader, compare the members' CPU load and throttling, WAL fsync latency and peer RTT."
