# Boundary and isolation tests for the alerts based on etcd's own metrics. See probe-alert-thresholds.test.yml.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdWalFsyncSlow (warning): fires for steady latencies above the threshold, and not for those below it in the same bucket'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below",job="etcd",le="0.016"}', values: '0x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below",job="etcd",le="0.032"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="below",job="etcd"}', values: '0+2.4x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="below",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above",job="etcd",le="0.016"}', values: '0x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above",job="etcd",le="0.032"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="above",job="etcd"}', values: '0+2.6x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="above",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.016"}', values: '0+98x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.032"}', values: '0+98x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.064"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="two-percent",job="etcd"}', values: '0+0.096x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="two-percent",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="0.016"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="0.032"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="0.064"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="rare",job="etcd"}', values: '0+0.032x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="rare",job="etcd"}', values: '0+100x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{instance="above"}', value: 1 }
          - { labels: '{instance="two-percent"}', value: 1 }
  - name: 'EtcdWalFsyncSlow (critical): fires for steady latencies above the threshold, and not for those below it in the same bucket'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below",job="etcd",le="0.256"}', values: '0x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below",job="etcd",le="0.512"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="below",job="etcd"}', values: '0+49x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="below",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above",job="etcd",le="0.256"}', values: '0x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above",job="etcd",le="0.512"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="above",job="etcd"}', values: '0+50.5x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="above",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.256"}', values: '0+98x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.512"}', values: '0+98x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="1.024"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="two-percent",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="two-percent",job="etcd"}', values: '0+1.536x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="two-percent",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="0.256"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="0.512"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="1.024"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="rare",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="rare",job="etcd"}', values: '0+0.512x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="rare",job="etcd"}', values: '0+100x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 2m
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 2m15s
        exp_samples:
          - { labels: '{instance="above"}', value: 1 }
          - { labels: '{instance="two-percent"}', value: 1 }
  - name: 'EtcdBackendCommitSlow (warning): fires for steady latencies above the threshold, and not for those below it in the same bucket'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below",job="etcd",le="0.016"}', values: '0x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below",job="etcd",le="0.032"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="below",job="etcd"}', values: '0+2.4x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="below",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above",job="etcd",le="0.016"}', values: '0x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above",job="etcd",le="0.032"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="above",job="etcd"}', values: '0+2.6x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="above",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.016"}', values: '0+98x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.032"}', values: '0+98x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.064"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="two-percent",job="etcd"}', values: '0+0.096x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="two-percent",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="0.016"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="0.032"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="0.064"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="rare",job="etcd"}', values: '0+0.032x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="rare",job="etcd"}', values: '0+100x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{instance="above"}', value: 1 }
          - { labels: '{instance="two-percent"}', value: 1 }
  - name: 'EtcdBackendCommitSlow (critical): fires for steady latencies above the threshold, and not for those below it in the same bucket'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below",job="etcd",le="0.128"}', values: '0x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below",job="etcd",le="0.256"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="below",job="etcd"}', values: '0+14.2x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="below",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above",job="etcd",le="0.128"}', values: '0x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above",job="etcd",le="0.256"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="above",job="etcd"}', values: '0+25.3x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="above",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.128"}', values: '0+98x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.256"}', values: '0+98x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="0.512"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="two-percent",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="two-percent",job="etcd"}', values: '0+0.768x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="two-percent",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="0.128"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="0.256"}', values: '0+99.5x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="0.512"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="rare",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="rare",job="etcd"}', values: '0+0.256x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="rare",job="etcd"}', values: '0+100x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 2m
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 2m15s
        exp_samples:
          - { labels: '{instance="above"}', value: 1 }
          - { labels: '{instance="two-percent"}', value: 1 }
  - name: 'EtcdBackendCommitSlow (critical): a fast member does not hide a slow one with the same instance label'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="shared",job="etcd",pod="fast",le="0.256"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="shared",job="etcd",pod="fast",le="0.512"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="shared",job="etcd",pod="fast",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="shared",job="etcd",pod="fast"}', values: '0+0.5x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="shared",job="etcd",pod="fast"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="shared",job="etcd",pod="slow",le="0.256"}', values: '0x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="shared",job="etcd",pod="slow",le="0.512"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="shared",job="etcd",pod="slow",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="shared",job="etcd",pod="slow"}', values: '0+40x60' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="shared",job="etcd",pod="slow"}', values: '0+100x60' }
    promql_expr_test:
      - expr: 'group by (pod) (ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="critical"})'
        eval_time: 2m15s
        exp_samples:
          - { labels: '{pod="slow"}', value: 1 }
  - name: 'EtcdPeerNetworkSlow (warning): fires for steady latencies above the threshold, and not for those below it in the same bucket'
    interval: 15s
    input_series:
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="below",job="etcd",le="0.1024"}', values: '0x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="below",job="etcd",le="0.2048"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="below",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_sum{instance="below",job="etcd"}', values: '0+11.7x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_count{instance="below",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="above",job="etcd",le="0.1024"}', values: '0x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="above",job="etcd",le="0.2048"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="above",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_sum{instance="above",job="etcd"}', values: '0+16x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_count{instance="above",job="etcd"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="two-percent",job="etcd",le="0.1024"}', values: '0+98x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="two-percent",job="etcd",le="0.2048"}', values: '0+98x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="two-percent",job="etcd",le="0.4096"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="two-percent",job="etcd",le="+Inf"}', values: '0+100x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_sum{instance="two-percent",job="etcd"}', values: '0+0.6144x60' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_count{instance="two-percent",job="etcd"}', values: '0+100x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdPeerNetworkSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdPeerNetworkSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{instance="above"}', value: 1 }
  - name: 'EtcdDiskStalled: fires for a slow disk that then hangs'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hangs",job="etcd",le="0.512"}', values: '0x60' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hangs",job="etcd",le="1.024"}', values: '0 5 10x58' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hangs",job="etcd",le="+Inf"}', values: '0 5 10x58' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="hangs",job="etcd"}', values: '0 4 8x58' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="hangs",job="etcd"}', values: '0 5 10x58' }
      - { series: 'etcd_server_has_leader{instance="hangs",job="etcd"}', values: '1x60' }
      - { series: 'etcd_server_proposals_committed_total{instance="hangs",job="etcd"}', values: '0 5 10x58' }
      - { series: 'etcd_server_proposals_committed_total{instance="other",job="etcd"}', values: '0+5x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdDiskStalled",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m
        exp_samples:
          - { labels: '{instance="hangs"}', value: 1 }
  - name: 'EtcdWalFsyncSlow (critical): with one scrape a minute, fires for a slow disk and not for a single stall'
    interval: 1m
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="once",job="etcd",le="0.001"}', values: '0 40+50x8' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="once",job="etcd",le="0.512"}', values: '0 40+50x8' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="once",job="etcd",le="1.024"}', values: '0+50x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="once",job="etcd",le="+Inf"}', values: '0+50x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="once",job="etcd"}', values: '0+50x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="0.512"}', values: '0x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="1.024"}', values: '0+50x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+50x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="slow",job="etcd"}', values: '0+40x9' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="slow",job="etcd"}', values: '0+50x9' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m
        exp_samples:
          - { labels: '{instance="slow"}', value: 1 }
  - name: 'EtcdBackendCommitSlow (critical): does not fire for one stall of three 8s commits, and fires if they continue'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="once",job="etcd",le="0.256"}', values: '0+3x24 72 72 72+3x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="once",job="etcd",le="8.192"}', values: '0+3x24 73 74 75+3x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="once",job="etcd",le="+Inf"}', values: '0+3x24 73 74 75+3x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="once",job="etcd"}', values: '0+3x24 73 74 75+3x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="once",job="etcd"}', values: '0x24 8 16 24x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="0.256"}', values: '0+3x24 72x32' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="8.192"}', values: '0+3x24 73+1x32' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+3x24 73+1x32' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="slow",job="etcd"}', values: '0+3x24 73+1x32' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="slow",job="etcd"}', values: '0x24 8+8x32' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 14m
        exp_samples:
          - { labels: '{instance="slow"}', value: 1 }
  - name: 'EtcdHeartbeatsLate: does not fire for a single burst'
    interval: 15s
    input_series:
      - { series: 'etcd_server_heartbeat_send_failures_total{instance="burst",job="etcd"}', values: '0x4 20 38x60' }
    promql_expr_test:
      - expr: 'group by (instance) (last_over_time(ALERTS{alertname="EtcdHeartbeatsLate",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 15m
  - name: 'EtcdHeartbeatsLate: fires after five minutes for more than three late heartbeats in 15m'
    interval: 15s
    input_series:
      - { series: 'etcd_server_heartbeat_send_failures_total{instance="four:1",job="etcd"}', values: '0x8 4x11 5x88' }
      - { series: 'etcd_server_heartbeat_send_failures_total{instance="two:1",job="etcd"}', values: '0x8 1x11 2x88' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdHeartbeatsLate",alertstate="firing"}) > bool 0'
        eval_time: 7m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdHeartbeatsLate",alertstate="firing"}) > bool 0'
        eval_time: 7m30s
        exp_samples:
          - { labels: '{instance="four:1"}', value: 1 }
  - name: 'EtcdWatchersSlow: fires after 15 minutes for one slow watcher or more than 10000 pending events'
    interval: 15s
    input_series:
      - { series: 'etcd_debugging_mvcc_slow_watcher_total{instance="slow:1",job="etcd"}', values: '1x400' }
      - { series: 'etcd_debugging_mvcc_pending_events_total{instance="many:1",job="etcd"}', values: '12000x400' }
      - { series: 'etcd_debugging_mvcc_pending_events_total{instance="few:1",job="etcd"}', values: '8000x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWatchersSlow",alertstate="firing"}) > bool 0'
        eval_time: 14m45s
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWatchersSlow",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{instance="slow:1"}', value: 1 }
          - { labels: '{instance="many:1"}', value: 1 }
  - name: 'EtcdDatabaseQuotaLow, EtcdDatabaseFillingUp: each member is compared with its own quota when all are scraped through one exporter'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="m1"}', values: '1.8e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="m1"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="m2"}', values: '1.4e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="m2"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="m3"}', values: '1.94e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="m3"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="y:10379",job="etcd",etcd_member="m1"}', values: '1.4e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="y:10379",job="etcd",etcd_member="m1"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="more",etcd_member="m1"}', values: '1.4e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="more",etcd_member="m1"}', values: '2e+09x400' }
    promql_expr_test:
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseQuotaLow",alertstate="firing"}) > bool 0'
        eval_time: 9m45s
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseQuotaLow",alertstate="firing"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="x:10379",etcd_member="m1"}', value: 1 }
          - { labels: '{instance="x:10379",etcd_member="m3"}', value: 1 }
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="x:10379",etcd_member="m3"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: uses the 1h and 15m growth rates from etcd''s own metrics'
    interval: 1m
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="soon"}', values: '333333333+5555556x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="soon"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="later"}', values: '600000000+3333333x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="later"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="slower"}', values: '-533333333+16666667x85 886666667+3333333x34' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="slower"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="faster"}', values: '630952381+1388889x60 719047619+4761905x59' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="faster"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="y:10379",job="etcd",etcd_member="soon"}', values: '600000000+3333333x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="y:10379",job="etcd",etcd_member="soon"}', values: '3000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="more",etcd_member="soon"}', values: '600000000+3333333x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="more",etcd_member="soon"}', values: '3000000000x200' }
    promql_expr_test:
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 1h49m
        exp_samples:
          - { labels: '{instance="x:10379",etcd_member="soon"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: the warning from etcd''s own metrics fires after 15 minutes'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="a:2379",job="etcd"}', values: '1000000000+2083333x200' }
      - { series: 'etcd_server_quota_backend_bytes{instance="a:2379",job="etcd"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m15s
        exp_samples:
          - { labels: '{instance="a:2379"}', value: 1 }
  - name: 'EtcdDatabaseFragmented: fires after an hour when less than 25% of a file over 100 MB is in use'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="sparse:1",job="etcd"}', values: '120000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="sparse:1",job="etcd"}', values: '24000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="small:1",job="etcd"}', values: '80000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="small:1",job="etcd"}', values: '16000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="dense:1",job="etcd"}', values: '120000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="dense:1",job="etcd"}', values: '36000000x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFragmented",alertstate="firing"}) > bool 0'
        eval_time: 59m45s
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFragmented",alertstate="firing"}) > bool 0'
        eval_time: 1h
        exp_samples:
          - { labels: '{instance="sparse:1"}', value: 1 }
  - name: 'EtcdDiskStalled: fires when fsyncs stop while the same cluster, by any cluster label, commits at least one proposal'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="cluster-hung:1",job="etcd",cluster="one",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-hung:1",job="etcd",cluster="one"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-hung:1",job="etcd",cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="cluster-fine:1",job="etcd",cluster="one",le="+Inf"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-fine:1",job="etcd",cluster="one"}', values: '0+.12x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-fine:1",job="etcd",cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="cluster-first:1",job="etcd",cluster="idle",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-first:1",job="etcd",cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-first:1",job="etcd",cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="cluster-second:1",job="etcd",cluster="idle",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-second:1",job="etcd",cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-second:1",job="etcd",cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="etcd_cluster-hung:1",job="etcd",etcd_cluster="one",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-hung:1",job="etcd",etcd_cluster="one"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-hung:1",job="etcd",etcd_cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="etcd_cluster-fine:1",job="etcd",etcd_cluster="one",le="+Inf"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-fine:1",job="etcd",etcd_cluster="one"}', values: '0+.12x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-fine:1",job="etcd",etcd_cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="etcd_cluster-first:1",job="etcd",etcd_cluster="idle",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-first:1",job="etcd",etcd_cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-first:1",job="etcd",etcd_cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="etcd_cluster-second:1",job="etcd",etcd_cluster="idle",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-second:1",job="etcd",etcd_cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-second:1",job="etcd",etcd_cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="x:1",job="etcd",cluster="through",etcd_member="m1",le="+Inf"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="x:1",job="etcd",cluster="through",etcd_member="m1"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="x:1",job="etcd",cluster="through",etcd_member="m1"}', values: '0x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="x:1",job="etcd",cluster="through",etcd_member="m2",le="+Inf"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="x:1",job="etcd",cluster="through",etcd_member="m2"}', values: '0+1x400' }
      - { series: 'etcd_server_has_leader{instance="x:1",job="etcd",cluster="through",etcd_member="m2"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="x:1",job="more",cluster="through",etcd_member="m1",le="+Inf"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="x:1",job="more",cluster="through",etcd_member="m1"}', values: '0+1x400' }
      - { series: 'etcd_server_has_leader{instance="x:1",job="more",cluster="through",etcd_member="m1"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 30s
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 45s
        exp_samples:
          - { labels: '{instance="cluster-hung:1"}', value: 1 }
          - { labels: '{instance="etcd_cluster-hung:1"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 5m
        exp_samples:
          - { labels: '{instance="cluster-hung:1"}', value: 1 }
          - { labels: '{instance="etcd_cluster-hung:1"}', value: 1 }
  - name: 'EtcdDiskStalled: ignores a member that runs with --unsafe-no-fsync and keeps committing'
    interval: 15s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="+Inf"}', values: '2x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}', values: '0+20x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}', values: '2x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}', values: '90x80' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="b:2379"}', value: 1 }
  - name: 'EtcdDiskStalled: does not fire when a reconnected member sees a leader one scrape before it receives entries'
    interval: 1m
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}', values: '1x10 0x9 1x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="+Inf"}', values: '0+10x10 100x10 110+10x20' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}', values: '0+10x10 100x10 110+10x20' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}', values: '1x42' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}', values: '0+10x42' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}', values: '0+10x42' }
    promql_expr_test:
      - expr: 'ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}'
        eval_time: 21m45s
  - name: 'EtcdProbeBucketsMissing: fires for etcd when only native histograms are stored'
    interval: 15s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}', values: '1x120' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}', values: '1x120' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}', values: '0+4x120' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdProbeBucketsMissing",alertstate="firing"}) > bool 0'
        eval_time: 20m
        exp_samples:
          - { labels: '{instance="a:2379"}', value: 1 }
  - name: 'EtcdOpenFilesHigh: fires after a minute above 80% of the limit minus 150, only for etcd members, and resolves'
    interval: 15s
    input_series:
      - { series: 'process_open_fds{instance="high:1",job="etcd",etcd_cluster="prod",etcd_member="m1"}', values: '30x3 700x11 30x20' }
      - { series: 'process_max_fds{instance="high:1",job="etcd",etcd_cluster="prod",etcd_member="m1"}', values: '1024x40' }
      - { series: 'etcd_server_has_leader{instance="high:1",job="etcd",etcd_cluster="prod",etcd_member="m1"}', values: '1x40' }
      - { series: 'process_open_fds{instance="below:1",job="etcd"}', values: '699x40' }
      - { series: 'process_max_fds{instance="below:1",job="etcd"}', values: '1024x40' }
      - { series: 'etcd_server_has_leader{instance="below:1",job="etcd"}', values: '1x40' }
      - { series: 'process_open_fds{instance="burst:1",job="etcd"}', values: '30x3 850x2 30x30' }
      - { series: 'process_max_fds{instance="burst:1",job="etcd"}', values: '1024x40' }
      - { series: 'etcd_server_has_leader{instance="burst:1",job="etcd"}', values: '1x40' }
      - { series: 'process_open_fds{instance="other:1",job="etcd"}', values: '1000x40' }
      - { series: 'process_max_fds{instance="other:1",job="etcd"}', values: '1024x40' }
      - { series: 'process_open_fds{instance="below:1",job="node"}', values: '1000x40' }
      - { series: 'process_max_fds{instance="below:1",job="node"}', values: '1024x40' }
    alert_rule_test:
      - eval_time: 1m45s
        alertname: EtcdOpenFilesHigh
      - eval_time: 2m
        alertname: EtcdOpenFilesHigh
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdOpenFilesHigh, job: etcd, instance: 'high:1', etcd_cluster: prod, etcd_member: m1, node: high }
            exp_annotations:
              summary: "etcd member is running out of file descriptors."
              description: 'Member m1 (prod) is using 80.09% of the file descriptors available for client connections. Do now: Find the client that holds the most connections, then follow "Mitigation" in the runbook EtcdOpenFilesHigh.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdOpenFilesHigh"
              dashboard_url: ""
      - eval_time: 7m
        alertname: EtcdOpenFilesHigh
