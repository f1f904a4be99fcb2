using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Tests the substitution of cluster values for the examples in runbooks.</summary>
public sealed class RunbookValuesTests
{
    private static readonly RunbookValues Unknown = new(new RunbookFacts());

    private const string Every =
        "export ETCDCTL_ENDPOINTS=10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379     # every member; with TLS also ETCDCTL_CACERT";

    private static readonly ClusterConfiguration Cluster = new()
    {
        Name = "prod",
        Endpoints = [],
        Tls = new TlsConfiguration { CaFile = "/pki/ca.crt", CertFile = "/pki/it's mine.crt", KeyFile = "/pki/key" },
        Auth = new AuthConfiguration { Username = "probe", Password = "hidden" },
    };

    private static readonly RunbookFacts Facts =
        RunbookFacts.Of(Diagnosis.Of(Reported.HungLeader()), Cluster, "m1:2379", new Uri("http://exporter:10379/"));

    private static readonly RunbookValues Values = new(Facts);

    [Fact]
    public void Addresses_and_paths_take_the_place_of_examples()
    {
        Values.Commands(Every).Should().Equal(
            "export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379", "# this cluster requires authentication: also set ETCDCTL_USER");
        new RunbookValues(Facts with { Endpoints = ["https://m1:2379", "https://m2:2379"] }).Commands(Every).Should().Equal(
            "export ETCDCTL_ENDPOINTS=https://m1:2379,https://m2:2379",
            "export ETCDCTL_CACERT=/pki/ca.crt ETCDCTL_CERT='/pki/it'\\''s mine.crt' ETCDCTL_KEY=/pki/key     "
                + "# paths on the exporter's host",
            "# this cluster requires authentication: also set ETCDCTL_USER");
        Values.Commands("export ENDPOINT=10.0.0.1:2379     # the affected endpoint").Should().Equal("export ENDPOINT=m1:2379");
        Values.Commands("export METRICS=http://10.0.0.1:2379/metrics").Should().Equal(
            "export METRICS='http://exporter:10379/etcd/metrics?cluster=prod&endpoint=m1%3A2379'");
        Values.Commands("export NODE=node-1").Should().Equal("export NODE=m1");
        Values.Commands("export EXPORTER=127.0.0.1:10379").Should().Equal("export EXPORTER=exporter:10379");
    }

    /// <summary>A pasted example would overwrite the reader's variable and send the next command to an unrelated host.</summary>
    [Theory]
    [InlineData("export PEER=10.0.0.2 NIC=eth0     # the other member", "# export PEER=10.0.0.2 NIC=eth0     # the other member")]
    [InlineData("export ENDPOINT=10.0.0.1:2379", "# export ENDPOINT=10.0.0.1:2379")]
    [InlineData("ETCDCTL_ENDPOINTS=$ENDPOINT etcdctl defrag", "ETCDCTL_ENDPOINTS=${ENDPOINT:?} etcdctl defrag")]
    [InlineData("export EXPORTER=127.0.0.1:10379", "export EXPORTER=127.0.0.1:10379")]
    [InlineData("export BACKUP=/var/tmp/etcd-now.db", "export BACKUP=/var/tmp/etcd-now.db")]
    public void What_is_not_known_does_no_harm(string line, string shown) => Unknown.Commands(line).Should().Equal(shown);

    [Fact]
    public void A_sentence_has_names_or_says_who_is_meant()
    {
        Values.Text("Stop {member} on {node} of {cluster}, {where}").Should().Be("Stop m1 on m1 of prod, {where}");
        Unknown.Text("Stop member {member} on node {node}: {node} is unhealthy").Should()
            .Be("Stop the affected member: the member's node is unhealthy");
    }

    /// <summary>Defragmenting the leader first could move leadership to a member that is about to be defragmented.</summary>
    [Fact]
    public void A_loop_over_members_becomes_a_line_for_each_with_the_leader_last()
    {
        const string Loop = "for member in $(etcdctl endpoint status | sort); do ETCDCTL_ENDPOINTS=$member etcdctl defrag || break; done";

        Values.Commands(Loop).Should().Equal(
            "ETCDCTL_ENDPOINTS=m1:2379 etcdctl defrag     # m1",
            "ETCDCTL_ENDPOINTS=m3:2379 etcdctl defrag     # m3",
            "ETCDCTL_ENDPOINTS=m2:2379 etcdctl defrag     # m2 (leader)");
        Unknown.Commands(Loop).Should().Equal(Loop);
    }

    /// <summary>The member may require a client certificate, and there is no exporter to proxy the request.</summary>
    [Fact]
    public void Without_an_exporter_metrics_are_asked_for_with_the_clusters_own_certificate()
    {
        var address = EndpointAddress.Parse("https://m1:2379", false).Address;
        var values = new RunbookValues(RunbookFacts.Of(Cluster with { Endpoints = [address!] }, address));

        values.Commands("export METRICS=http://10.0.0.1:2379/metrics").Should().Equal("export METRICS=https://m1:2379/metrics");
        values.Commands("curl -s \"$METRICS\" | grep x").Should().Equal(
            "curl -s --cacert \"$ETCDCTL_CACERT\" --cert \"$ETCDCTL_CERT\" --key \"$ETCDCTL_KEY\" \"$METRICS\" | grep x");
        Values.Commands("curl -s \"$METRICS\" | grep x").Should().Equal("curl -s \"$METRICS\" | grep x");
    }

    [Fact]
    public void An_alert_that_is_over_is_said_to_be_over()
    {
        Values.Facts.Notice.Should().BeNull();
        RunbookFacts.Of(Diagnosis.Of(Reported.Healthy()), null, "m1:2379", null).Notice.Should()
            .Be("The exporter currently reports no problems with m1:2379. Confirm that the alert is still firing before you act.");
        RunbookFacts.Of(Diagnosis.Of(Reported.Healthy()), null, null, null).Notice.Should().Contain(" with cluster prod. ");
    }

    [Theory]
    [InlineData("a.b:1,c", "a.b:1,c")]
    [InlineData("", "''")]
    [InlineData("$(reboot)", "'$(reboot)'")]
    [InlineData("a'; reboot #", "'a'\\''; reboot #'")]
    [InlineData("a\nreboot", null)]
    public void A_value_is_one_word_of_a_shell(string value, string? quoted) => RunbookValues.Quoted(value).Should().Be(quoted);
}
