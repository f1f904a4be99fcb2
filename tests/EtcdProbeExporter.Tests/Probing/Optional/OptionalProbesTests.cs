using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class OptionalProbesTests
{
    private static readonly Type[] AlwaysEnabled = [typeof(PeerCertificateProbe), typeof(NewConnectionProbe), typeof(NetworkDelayProbe)];
    private static readonly ProbeConfiguration AllOff = new() { Lease = false, Watch = false, LargeValueEvery = 0, Write = WriteMode.Put };

    [Fact]
    public void Each_setting_enables_only_its_own_probe()
    {
        GetEnabledProbes(AllOff).Should().BeEmpty();
        GetEnabledProbes(AllOff with { Lease = true }).Should().Equal(typeof(LeaseProbe));
        GetEnabledProbes(AllOff with { Watch = true }).Should().Equal(typeof(WatchProbe));
        GetEnabledProbes(AllOff with { LargeValueEvery = 1 }).Should().Equal(typeof(LargeValueProbe));
        GetEnabledProbes(AllOff with { WatchLoadPrefix = "/registry" }).Should().Equal(typeof(WatchStarvationProbe));
    }

    [Theory]
    [InlineData(WriteMode.None)]
    [InlineData(WriteMode.Commit)]
    internal void Probes_that_need_real_puts_are_disabled_in_other_write_modes(WriteMode write) =>
        GetEnabledProbes(new ProbeConfiguration { Lease = true, Watch = true, LargeValueEvery = 1, Write = write }).Should().BeEmpty();

    private static List<Type> GetEnabledProbes(ProbeConfiguration options)
    {
        var cluster = TestDependencies.CreateClusterContext(ClusterConfiguration.Default with { Probe = options });
        using var endpoint = TestDependencies.CreateEndpointContext(cluster);
        var types = new OptionalProbes(endpoint, () => null).All.Select(probe => probe.GetType()).ToList();
        types.Should().Contain(AlwaysEnabled);
        return [.. types.Except(AlwaysEnabled)];
    }
}
