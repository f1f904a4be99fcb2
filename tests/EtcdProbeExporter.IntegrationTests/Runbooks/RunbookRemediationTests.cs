using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Pastes the procedures for alarms and certificates into shells on simulated nodes that have the real fault.</summary>
public sealed partial class RunbookRemediationTests
{
    private static readonly (string, string) SmallQuota = ("quota-backend-bytes", "3000000");

    private static readonly NodeLayout[] SystemdLayouts = [NodeLayout.Debian, NodeLayout.ConfigFile, NodeLayout.SeparateWal];

    [NodeFact("curl")]
    [Trait("Run", "each-release")]
    public async Task NoSpace_from_history_is_fixed_with_a_learner_and_password_authentication()
    {
        // The leader must not change, even on a busy machine.
        await using var cluster = await NodeCluster.StartAsync(SystemdLayouts, SmallQuota, ("election-timeout", "5000"));
        var node = cluster.Nodes[0];
        var learner = await cluster.AddLearnerAsync(SmallQuota);
        await cluster.EnableAuthenticationAsync();
        await cluster.EtcdctlAsync(node, "put known before");
        await FillAsync(cluster, "/app/events/e$((i % 2))");
        var leader = await cluster.GetLeaderAsync();

        await node.InstallExporterAsync();
        (await cluster.PasteAsync(node, ShowAlarms, SaveDatabase, ShowUsage).SucceedsAsync()).Should().Contain("alarm:NOSPACE")
            .And.MatchRegex(@"\n +2 +400 kB .* /app/events/\n");
        await node.RunAsync("rm /var/tmp/etcd-before-compaction-*.db");

        var output = await cluster.PasteAsync(node, Compact, Defragment).SucceedsAsync();

        DefragmentedMemberRegex().Matches(output).Select(m => m.Groups[1].Value).Should().HaveCount(3, output).And.OnlyHaveUniqueItems()
            .And.EndWith(leader.Endpoint);
        output.Should().Contain($"Skipping learner http://{learner.Endpoint}");
        await node.RunAsync("test -s /var/tmp/etcd-before-compaction-*.db");

        await cluster.PasteAsync(node, DefragmentLearner).StopsAsync("STOP: m1 is not a learner");
        await cluster.PasteAsync(learner, DefragmentLearner).SucceedsAsync();
        await learner.WaitUntilAsync("curl -s 127.0.0.1:2379/metrics | grep 'etcd_server_has_leader 1'");
        await learner.RunAsync("test $(stat -c %s /var/lib/etcd/default/member/snap/db) -lt 2000000");
        await cluster.PasteAsync(node, DisarmNoSpace).SucceedsAsync();

        (await cluster.EtcdctlAsync(node, "get known")).Should().Be("known\nbefore\n");
        (await cluster.EtcdctlAsync(node, "put known after")).Should().StartWith("OK");
    }

    [NodeFact("curl")]
    public async Task NoSpace_from_history_is_fixed_by_following_the_steps_and_from_live_data_only_by_raising_the_quota()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.ConfigFile, NodeLayout.Debian], SmallQuota);
        var first = cluster.Nodes[0];
        await cluster.EtcdctlAsync(first, "put known before");
        var exporter = await NodeExporter.StartAsync(first, cluster.Nodes);

        // Each probe's put copies the last leaf page with its values. Large ones would refill this small quota right after the repair.
        await FillAsync(cluster, "job-a$((i % 2))", valueBytes: 40_000);

        // The step includes a compaction unless free pages fill the file, which depends on how etcd batched its commits.
        var section = await exporter.FollowStepAsync("\"(Compact and defragment|Defragment)\" and \"Disarm the alarm\"");
        var defragment = section.FindBlock("is defragmented");
        await section.PasteAsync(first, section.Blocks.TakeWhile(block => block != defragment)).SucceedsAsync();
        foreach (var node in cluster.Nodes)
        {
            await section.PasteAsync(node, defragment).SucceedsAsync();
        }

        var disarm = await exporter.FollowStepAsync("follow \"Disarm the alarm\"");
        (await disarm.PasteAsync(first, disarm.Blocks).SucceedsAsync()).Should().Contain("OK: the cluster accepts writes");
        await exporter.StopAsync();
        await cluster.PasteAsync(first, "etcdctl del --prefix job-", Compact, Defragment).SucceedsAsync();

        // Filling leaves free pages behind. Removing them and lowering the quota gives a file that live data alone overfills.
        await Task.WhenAll(cluster.Nodes.Select(node => node.ConfigureAsync(("quota-backend-bytes", "1000000"))));
        await FillAsync(cluster, "job-$i");
        await cluster.EtcdctlAsync(first, "defrag --cluster");
        foreach (var node in cluster.Nodes)
        {
            await cluster.PasteAsync(node, Restart).SucceedsAsync();
        }

        await first.InstallExporterAsync();
        (await cluster.PasteAsync(first, SaveDatabase, ShowUsage).SucceedsAsync()).Should()
            .Contain("The rest is live data and its overhead, mainly under job-,");
        await cluster.PasteAsync(first, Defragment).SucceedsAsync();
        await cluster.PasteAsync(first, DisarmNoSpace).StopsAsync("database space exceeded");

        foreach (var node in cluster.Nodes)
        {
            await node.RunAsync(node.Layout == NodeLayout.ConfigFile
                ? $"sed -i 's/^quota.*/{ReadRow("DatabaseSpace", "| Configuration file")[0]}/' /etc/etcd/etcd.yml"
                : $"echo {ReadRow("DatabaseSpace", "| Environment file")[0]} >>/etc/default/etcd");
            await cluster.PasteAsync(node, Restart).SucceedsAsync();
        }

        await cluster.PasteAsync(first, DisarmNoSpace).SucceedsAsync();
        (await cluster.EtcdctlAsync(first, "get known")).Should().Be("known\nbefore\n");
        (await cluster.EtcdctlAsync(first, "put known after")).Should().StartWith("OK");
    }

    [NodeFact]
    public async Task Compaction_reuses_only_a_snapshot_of_the_same_cluster()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync("""
            etcd --data-dir /srv/other --listen-peer-urls http://127.0.0.1:3380 --listen-client-urls http://127.0.0.1:3379 \
              --advertise-client-urls http://127.0.0.1:3379 </dev/null >/dev/null 2>&1 &
            """);
        await node.WaitUntilAsync("etcdctl --endpoints 127.0.0.1:3379 get health");

        var same = await node.PasteAsync($"{SaveDatabase}\n{Compact}").SucceedsAsync();
        var other = await node.PasteAsync($"{SaveDatabase}\nexport ETCDCTL_ENDPOINTS=127.0.0.1:3379\n{Compact}").SucceedsAsync();

        same.Should().Contain("Snapshot saved", Exactly.Once());
        other.Should().Contain("Snapshot saved", Exactly.Twice());
    }

    /// <summary>A compaction removes the renewals between the values, and etcd counts the pages that they shared as in use.</summary>
    [NodeFact]
    public async Task Member_with_half_empty_pages_is_defragmented()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync("""
            for round in {1..20}; do
              {
                echo
                for i in {1..60}; do printf 'put /data/%s-%s %0300d\nput /leases/%s %0400d\n' $round $i 0 $i 0; done
                printf '\n\n'
              } | etcdctl txn
              etcdctl compact --physical $((round + 1))
            done
            """);
        var (size, inUse) = (await ReadSizeAsync("dbSize"), await ReadSizeAsync("dbSizeInUse"));
        inUse.Should().BeGreaterThan(size * 9 / 10, "etcd reports almost no free space");

        await cluster.PasteAsync(node, Defragment).SucceedsAsync();

        (await ReadSizeAsync("dbSize")).Should().BeLessThan(size * 6 / 10);

        async Task<long> ReadSizeAsync(string field) => long.Parse(
            await node.RunAsync($"etcdctl endpoint status -w json | grep -oP '\"{field}\":\\K\\d+'"), CultureInfo.InvariantCulture);
    }

    [NodeFact(Requirements.Kubernetes)]
    public async Task NoSpace_on_Kubernetes_is_traced_to_a_namespace_and_fixed_by_deleting_its_objects()
    {
        const string Kubectl = "kubectl --kubeconfig /etc/kubernetes/super-admin.conf";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm], ("quota-backend-bytes", "8000000"));
        var node = cluster.Nodes[0];
        await node.RunAsync($"""
            kubeadm init phase kubeconfig super-admin --config {NodeCluster.KubeadmConfig}
            kube-apiserver $(sed -n 's/^    - --/--/p' /etc/kubernetes/manifests/kube-apiserver.yaml) </dev/null >/var/log/api.log 2>&1 &
            """);
        await node.WaitUntilAsync($"{Kubectl} get --raw /readyz");
        await node.RunAsync($$$"""
            {{{Kubectl}}} create namespace noisy
            {{{Kubectl}}} -n noisy create serviceaccount default
            {{{Kubectl}}} -n noisy run known --image none --overrides '{"spec": {"nodeName": "m1"}}'
            printf %0900000d 0 >/var/tmp/value
            for i in {1..30}; do {{{Kubectl}}} -n noisy create configmap c$i --from-file /var/tmp/value || break; done
            """);
        await node.WaitUntilAsync($"{cluster.Etcdctl} alarm list | grep NOSPACE");

        await node.InstallExporterAsync();
        var usage = await cluster.PasteAsync(
            node, SaveDatabase, ShowUsage, "export KUBECONFIG=/etc/kubernetes/super-admin.conf", ShowWriters).SucceedsAsync();
        usage.Should().MatchRegex(@"MB .* /registry/configmaps/noisy/\n").And.MatchRegex(@"\nc1 +kubectl-create +\d{4}-");
        await node.PasteAsync($"{Kubectl} -n noisy delete pod known --wait=false").StopsAsync("database space exceeded");
        await node.PasteAsync($"{Kubectl} delete namespace noisy --wait=false").StopsAsync("database space exceeded");
        await node.RunAsync($"{Kubectl} -n noisy delete configmaps --all --wait=false");
        var repair = await cluster.PasteAsync(node, Compact, Defragment, DisarmNoSpace).SucceedsAsync();
        repair.Should().Contain("Finished defragmenting");

        await node.RunAsync($"{Kubectl} -n noisy get pod known; {Kubectl} -n noisy create configmap after --from-file /var/tmp/value");
    }

    /// <summary>The members restart, because established connections do not check the certificates again.</summary>
    [NodeFact(Requirements.Kubernetes)]
    public async Task Certificates_that_were_copied_from_another_node_are_reissued_without_a_restart()
    {
        await using var cluster = await NodeCluster.StartAsync(Enumerable.Repeat(NodeLayout.Kubeadm, 3));
        var copies = cluster.Nodes.Skip(1).ToList();
        await cluster.Nodes[0].RunAsync($"cp -r /etc/kubernetes/pki/etcd {SimulatedNode.SharedDirectory}/copied");
        await Task.WhenAll(copies.Select(node => node.StopEtcdAsync()));
        foreach (var node in copies)
        {
            await node.RunAsync($"cp {SimulatedNode.SharedDirectory}/copied/* /etc/kubernetes/pki/etcd/");
            await node.StartEtcdAsync();
        }

        await cluster.Nodes[0].WaitUntilAsync("grep -a 'certificate is valid for' /var/log/pods/*/etcd/0.log");
        ReadPage("MemberWillNotStart").Should().MatchRegex(@"\| `certificate is valid for`.*\(#reissue-kubeadms-certificates\)");

        foreach (var node in copies)
        {
            (await node.PasteAsync(ReissueCertificates).SucceedsAsync()).Should().NotContain("internet");
        }

        await cluster.WaitUntilServingAsync(cluster.Nodes);
    }

    [NodeFact("curl")]
    public async Task Corrupt_member_is_replaced_and_the_alarm_is_disarmed_only_afterward()
    {
        await using var cluster = await NodeCluster.StartAsync(SystemdLayouts);
        var (healthy, damaged) = (cluster.Nodes[0], cluster.Nodes[2]);
        await cluster.EtcdctlAsync(damaged, "put known original-value");
        await damaged.StopEtcdAsync();
        await damaged.RunAsync("sed -i s/original-value/modified-value/g /var/lib/etcd/default/member/snap/db");
        await damaged.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes);
        var exporter = await NodeExporter.StartAsync(healthy, cluster.Nodes);
        await healthy.RunAsync("""curl -sf 127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "alarm": "CORRUPT"}'""");
        (await cluster.EtcdctlAsync(damaged, "get known")).Should().Be("known\nmodified-value\n");

        var hashes = Regex.Matches(await cluster.PasteAsync(healthy, ShowHashes).SucceedsAsync(), "\"hash\":\\d+").Select(m => m.Value)
            .ToList();
        hashes.Select(hash => hash == hashes[0]).Should().Equal(true, true, false);
        await cluster.PasteAsync(healthy, DisarmCorrupt).StopsAsync("STOP: the hashes differ");
        await cluster.PasteAsync(healthy, DisarmNoSpace).StopsAsync("STOP: see EtcdAlarmCorrupt");
        await cluster.PasteAsync(healthy, Defragment).StopsAsync("STOP: see EtcdAlarmCorrupt");
        await cluster.PasteAsync(healthy, NameMember, Replace).StopsAsync("STOP: the other members' hashes differ");
        await cluster.PasteAsync(damaged, NameMember, Replace).StopsAsync("STOP: this node runs m3, not m1");
        await cluster.PasteAsync(healthy, NameSnapshotSource, SaveSnapshot).SucceedsAsync();

        var mitigation = await exporter.FollowStepAsync("^Compare the data of member m3");
        var replacement = await mitigation.FollowAsync("replace-a-member");
        replacement.Blocks[0].Should().Be("export MEMBER=m3");
        replacement.Blocks[1].Should().Contain(damaged.Endpoint);
        await replacement.ReplaceMemberAsync(damaged);
        await mitigation.PasteAsync(healthy, mitigation.Blocks).SucceedsAsync();

        (await cluster.EtcdctlAsync(damaged, "get known")).Should().Be("known\noriginal-value\n");
        (await cluster.EtcdctlAsync(damaged, "put known after")).Should().StartWith("OK");
        await damaged.RunAsync("grep modified-value /var/lib/etcd/default/member.old-*/snap/db; ls /srv/etcd/wal.old-*/*.wal");
    }

    [NodeFact(Requirements.Kubernetes, "faketime", "openssl")]
    public async Task Renewed_certificates_take_effect_immediately_and_a_new_CA_only_after_a_restart()
    {
        const string NewClient = "etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /var/tmp/new.crt --key /var/tmp/new.key "
            + "--command-timeout 2s get known";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        var first = cluster.Nodes[0];
        await cluster.EtcdctlAsync(first, "put known before");
        await Task.WhenAll(cluster.Nodes.Select(node => node.StopEtcdAsync()));
        await Task.WhenAll(cluster.Nodes.Select(node => node.RunAsync("""
            cd /etc/kubernetes/pki/etcd
            for name in server peer healthcheck-client ../apiserver-etcd-client; do
              openssl x509 -x509toreq -in $name.crt -signkey $name.key -copy_extensions copy -out /var/tmp/request
              faketime -f -2d openssl x509 -req -in /var/tmp/request -copy_extensions copy -CA ca.crt -CAkey ca.key -days 1 -out $name.crt
            done
            """)));
        await Task.WhenAll(cluster.Nodes.Select(node => node.StartEtcdAsync()));
        var readLog = ReadRow("Platforms", "| kubeadm, RKE2 |")[0];
        await first.WaitUntilAsync($"{readLog} | grep -F '{ReadRow("MemberWillNotStart", "A certificate expired")[0]}'");

        await Task.WhenAll(cluster.Nodes.Select(node => node.PasteAsync($"{Functions}\n{RenewCertificates}").SucceedsAsync()));

        await cluster.WaitUntilServingAsync(cluster.Nodes); // Uses the API server's client certificate.
        (await first.PasteAsync(ShowCertificate).SucceedsAsync()).Should().Contain("notAfter=");
        await first.RunAsync("""
            openssl x509 -checkend 86400 -in /etc/kubernetes/pki/etcd/healthcheck-client.crt
            ls /etc/kubernetes/pki.old-*/etcd/server.key
            cd /var/tmp
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=new-ca -keyout ca.key -out ca.crt
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=client -keyout new.key -out new.crt \
              -CA ca.crt -CAkey ca.key
            cat ca.crt >>/etc/kubernetes/pki/etcd/ca.crt
            """);
        await first.PasteAsync(NewClient).StopsAsync("context deadline exceeded");

        await cluster.PasteAsync(first, Restart).SucceedsAsync();

        (await first.RunAsync(NewClient)).Should().Be("known\nbefore\n");
    }

    /// <summary>Writes 200 kB values until etcd raises NOSPACE. The key can use the shell variable <c>i</c>.</summary>
    private static async Task FillAsync(NodeCluster cluster, string key, int valueBytes = 200_000)
    {
        await cluster.Nodes[0].RunAsync($"for i in $(seq 200); do printf %0{valueBytes}d 0 | {cluster.Etcdctl} put {key} || break; done");
        await cluster.Nodes[0].WaitUntilAsync($"{cluster.Etcdctl} alarm list | grep NOSPACE");
    }

    [GeneratedRegex(@"Finished defragmenting etcd member\[([^\]]+)\]")]
    private static partial Regex DefragmentedMemberRegex();
}
