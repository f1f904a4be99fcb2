using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

[Trait("Run", "each-release")]
public sealed class UnjoinedMemberTests
{
    [EtcdFact]
    public async Task Member_waiting_for_a_quorum_is_reported_as_running_and_another_member_is_to_be_started()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var (first, metrics) = (etcd.Members[0], $"http://127.0.0.1:{Ports.Next()}");
        await using var file = new ConfigurationFile($$"""
            clusters:
            - name: a
              endpoints: [{url: "{{first.Endpoint}}", metrics_url: "{{metrics}}"}, "{{etcd.Members[1].Endpoint}}",
                "{{etcd.Members[2].Endpoint}}"]
              probe: {interval: 500ms, timeout: 2s}
            """);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");

        await Task.WhenAll(etcd.Members.Select(m => m.KillAsync()));
        first.ExtraArguments = ["--listen-metrics-urls", metrics];
        first.Start();

        await FirstStepQueries.WaitForFindingsAsync(
            exporter, f => f.Contains("is running but has not joined", StringComparison.Ordinal), "m0 is reported as not joined");
        FirstStepQueries.FormatStep(await exporter.GetPageAsync("/api/v1/status")).Should().BeOneOf("look m1 down", "look m2 down");
        var (_, output, errors) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path, "--output", "json"]);
        output.Should().Contain("is running but has not joined", errors).And.NotContain("hung");
        FirstStepQueries.FormatStep(output).Should().Match("look * down");
    }
}
