using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Tests.Cli;

namespace EtcdProbeExporter.Tests.Configuration.Settings;

/// <summary>Tests named endpoints. Sidecar exporters need names because they all reach their member at the same loopback address.</summary>
public sealed class EndpointNameTests
{
    [Theory]
    [InlineData("--endpoints=m1=127.0.0.1:2379,m2=https://10.0.0.2,10.0.0.3:2379", null,
        "m1 http://127.0.0.1:2379|m2 https://10.0.0.2:2379|10.0.0.3:2379 http://10.0.0.3:2379")]
    [InlineData("", "clusters: [{ endpoints: ['node-1=http://127.0.0.1:2379'] }]", "node-1 http://127.0.0.1:2379")]
    [InlineData("", "clusters: [{ endpoints: [{ url: '127.0.0.1:2379', name: node-1 }] }]", "node-1 http://127.0.0.1:2379")]
    [InlineData("--endpoints=127.0.0.1:2379", "clusters: [{ endpoints: [{ url: '127.0.0.1:2379', name: node-1 }, b:1] }]",
        "node-1 http://127.0.0.1:2379")]
    [InlineData("--endpoints=x=127.0.0.1:2379", "clusters: [{ endpoints: [{ url: '127.0.0.1:2379', name: node-1 }, b:1] }]",
        "x http://127.0.0.1:2379")]
    public void Named_endpoint_uses_the_name_as_its_label_and_keeps_its_address(string flag, string? yaml, string expected)
    {
        Flags flags = [];
        flags.Add("--endpoints", flag.Length == 0 ? null : flag["--endpoints=".Length..]);

        var endpoints = TestConfigurationLoader.Load(flags, yaml).SingleCluster().Endpoints;

        string.Join('|', endpoints.Select(e => $"{e.Label} {e}")).Should().Be(expected);
        endpoints.Should().OnlyContain(e => e.Uri.Authority == e.Authority);
    }

    [Theory]
    [InlineData("=a:1", "error: --endpoints \"=a:1\": an endpoint name must be 1 to 64 characters from a-z, A-Z, 0-9 and \".-_:\"\n")]
    [InlineData("a/b=a:1", "error: --endpoints \"a/b=a:1\": an endpoint name must be")]
    [InlineData("user:secret@x=a:1", "error: --endpoints: an endpoint name must be")]
    [InlineData("x=", "error: --endpoints \"x=\": the host is missing\n")]
    [InlineData("default=a:1,default=b:1", "error: --endpoints \"default=b:1\": the name default is listed twice; use a unique name or "
        + "omit it (it is only a label and does not have to match the member name)\n")]
    [InlineData("x=a:1,y=a:1", "error: --endpoints \"y=a:1\": the endpoint a:1 is listed twice\n")]
    public async Task Invalid_or_duplicate_named_endpoint_is_rejected(string endpoints, string error)
    {
        var cli = await CliRun.RunAsync($"check-config --endpoints {endpoints}");

        cli.ExitCode.Should().Be(2);
        cli.Error.Should().StartWith(error);
    }

    [Fact]
    public async Task Named_endpoint_round_trips_through_check_config()
    {
        var cli = await CliRun.RunAsync("check-config --endpoints m1=127.0.0.1:2379");

        cli.Output.Should().Contain("  - { name: \"m1\", url: \"http://127.0.0.1:2379\" }\n");
        TestConfigurationLoader.Load(yaml: cli.Output).SingleCluster().Endpoints[0].Label.Should().Be("m1");
    }

    [Theory]
    [InlineData("127.0.0.1:2379", true)]
    [InlineData("127.9.9.9:1", true)]
    [InlineData("localhost", true)]
    [InlineData("[::1]:2379", true)]
    [InlineData("10.0.0.1:2379", false)]
    [InlineData("localhost.example:1", false)]
    public void Loopback_endpoint_is_detected(string text, bool expected)
    {
        var address = EndpointAddress.Parse(text, false).Address;

        address!.IsLoopback.Should().Be(expected);
    }

    /// <summary>If a member advertises a loopback address itself, the exporter does not warn about using one.</summary>
    [Theory]
    [InlineData("http://127.0.0.1:2379", true)]
    [InlineData("https://127.3.2.1:2379", true)]
    [InlineData("http://localhost:2379", true)]
    [InlineData("http://[::1]:2379", true)]
    [InlineData("https://10.0.0.1:2379", false)]
    [InlineData("http://[fd00::1]:2379", false)]
    [InlineData("http://localhost.example:2379", false)]
    [InlineData("http://127.example:2379", false)]
    public void Loopback_client_url_is_detected(string url, bool isLoopback) =>
        EndpointAddress.IsLoopbackUrl(url).Should().Be(isLoopback);
}
