namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>k3s and RKE2 reject <c>--cluster-reset</c> if a server URL is set, as it is in the unit of every server that joined.</summary>
public sealed class RunbookClusterResetTests
{
    [Fact]
    public void Reset_step_names_every_way_in_which_a_unit_sets_the_server_URL() =>
        File.ReadLines(Path.Combine(Repository.Root, "rules/runbooks/Restore.md"))
            .Single(line => line.Contains("k3s server --cluster-reset", StringComparison.Ordinal))
            .Should().ContainAll("`--server`", "`K3S_URL`", "`RKE2_URL`");
}
