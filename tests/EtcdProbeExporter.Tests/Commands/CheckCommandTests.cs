using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Settings;

namespace EtcdProbeExporter.Tests.Commands;

public sealed class CheckCommandTests
{
    [Theory]
    [InlineData("put", "writing one small key per endpoint under /etcd-probe/ (read-only: --write none)\n")]
    [InlineData("commit", "sending a no-op transaction through each endpoint (read-only: --write none)\n")]
    [InlineData("none", "")]
    public void Check_says_what_it_is_about_to_write(string mode, string notice)
    {
        var clusters = Loading.Load(
            yaml: "clusters: [{name: a, endpoints: [a:1], probe: {write: MODE}}, {name: b, endpoints: [b:1], probe: {write: MODE}}]"
                .Replace("MODE", mode, StringComparison.Ordinal)).Configuration!.Clusters;

        CheckCommand.Notice(clusters).Should().Be(notice, "a notice that applies to both clusters is printed once");
    }

    [Fact]
    public async Task Check_takes_the_flags_of_etcdctl_that_say_whom_to_ask_and_for_how_long()
    {
        Flags flags = new() { { "--discover", "true" }, { "--write", "none" }, { "--dial-timeout", "1s" } };
        var configuration = Loading.Load(flags).Configuration!;

        (configuration.Clusters[0].Discover, configuration.Clusters[0].Probe.Write).Should().Be((true, WriteMode.None));
        configuration.Check.DialTimeout.Should().Be(TimeSpan.FromSeconds(1));
        (await CommandRun.OfAsync("check --cluster --write=none --dial-timeout 1s --command-timeout 2s"))
            .Called.Should().StartWith("check");
    }

    [Theory]
    [InlineData(0, 4)]
    [InlineData(1, 1)]
    [InlineData(9, 4)]
    public void Connecting_ends_before_the_probe_does(int dial, int connect) =>
        new ProbeConfiguration { Timeout = TimeSpan.FromSeconds(5), ConnectTimeout = TimeSpan.FromSeconds(dial) }.ConnectTimeout
            .Should().Be(TimeSpan.FromSeconds(connect));
}
