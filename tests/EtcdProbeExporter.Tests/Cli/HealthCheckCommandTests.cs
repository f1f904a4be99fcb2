using EtcdProbeExporter.Cli;

namespace EtcdProbeExporter.Tests.Cli;

/// <summary>Verifies that the image's health check, which has no flags, finds the exporter regardless of the exporter's flags.</summary>
public sealed class HealthCheckCommandTests
{
    [Theory]
    [InlineData("/app/etcd-probe-exporter --endpoints a:1 --web.listen-address :9", ":9")]
    [InlineData("/app/etcd-probe-exporter --web.listen-address=127.0.0.1:9 --web.listen-address=:8 run", "127.0.0.1:9 :8")]
    [InlineData("/app/etcd-probe-exporter --config.file /gone --no-such-flag --web.listen-address=:9", ":9")]
    [InlineData("dotnet /out/etcd-probe-exporter.dll --web.listen-address=:9", ":9")]
    [InlineData("/usr/bin/qemu-aarch64-static /app/etcd-probe-exporter --web.listen-address=:9", ":9")]
    [InlineData("/sbin/docker-init -- /app/etcd-probe-exporter --web.listen-address=:9|etcd-probe-exporter --web.listen-address=:9", ":9")]
    [InlineData("etcd-probe-exporter --web.listen-address=:9|etcd-probe-exporter --web.listen-address=:8", ":9")]
    [InlineData("etcd-probe-exporter --web.listen-address=:9|etcd-probe-exporter", ":10379")]
    [InlineData("etcd-probe-exporter healthcheck --web.listen-address=:9", ":10379")]
    [InlineData("vim etcd-probe-exporter --web.listen-address=:9", ":10379")]
    [InlineData("node_exporter --web.listen-address=:9", ":10379")]
    [InlineData("|", ":10379")]
    public async Task Listen_address_is_taken_from_the_running_exporter(string processes, string expected) =>
        (await GetTargetAsync(["healthcheck"], processes)).Should().Be($"healthcheck {expected}");

    [Fact]
    public async Task Explicit_listen_address_takes_precedence() =>
        (await GetTargetAsync(["healthcheck", "--web.listen-address=:7"], "etcd-probe-exporter --web.listen-address=:9")).Should()
            .Be("healthcheck :7");

    private static async Task<string?> GetTargetAsync(string[] arguments, string processes)
    {
        var environment = new CliEnvironment(TextWriter.Null, TextWriter.Null, _ => null, (_, _) => "")
        {
            GetCommandLines = () => processes.Split('|').Select(line => line.Split(' ')),
        };
        return (await CliRun.RunAsync(arguments, environment)).Called;
    }
}
