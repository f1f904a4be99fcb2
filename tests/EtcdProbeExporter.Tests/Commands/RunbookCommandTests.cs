using System.Text.Json;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Etcd.Connection;
using EtcdProbeExporter.Tests.Web;
using EtcdProbeExporter.Views;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>Tests the runbook subcommand and the layout of its output.</summary>
public sealed class RunbookCommandTests
{
    [Theory]
    [InlineData("runbook EtcdDiskStalled")]
    [InlineData("runbook etcddiskstalled")]
    public async Task It_prints_what_to_do_before_what_it_means(string line)
    {
        var cli = await CommandRun.OfAsync(line);

        cli.ExitCode.Should().Be(0);
        cli.Error.Should().BeEmpty();
        cli.Output.Should().StartWith("EtcdDiskStalled\netcd member disk is stalled.\n\nDo now\n  ")
            .And.Contain("Stop the affected member: ")
            .And.MatchRegex("(?s)\nDo now\n.*\nRemedy\n.*\nDo not\n.*\nWhat it means\n.*\nDiagnosis\n");
    }

    [Fact]
    public async Task Prose_is_broken_and_commands_are_not()
    {
        foreach (var name in Alerts.All.Select(alert => alert.Name).Distinct())
        {
            var lines = (await CommandRun.OfAsync("runbook " + name)).Output.Split('\n');

            lines.Where(text => text.Length > 100).Should().OnlyContain(text => text.StartsWith("    ") || text.Contains('`'), name);
            lines.Should().OnlyContain(text => text.Count(c => c == '`') % 2 == 0, "a command must not be split across lines");
        }
    }

    /// <summary>If an example address were pasted into a shell, it would overwrite the user's real setting.</summary>
    [Fact]
    public async Task Where_nothing_says_where_etcd_is_no_example_is_set()
    {
        foreach (var name in Alerts.All.Select(alert => alert.Name).Distinct())
        {
            var lines = (await CommandRun.OfAsync("runbook " + name)).Output.Split('\n').Where(line => line.StartsWith("    ")).ToList();

            lines.Where(line => line.Trim()[0] != '#').Should().NotContainMatch("*10.0.0.*").And.NotContainMatch("*=$ENDPOINT*");
        }
    }

    [Theory]
    [InlineData("--endpoints 10.1.0.1,10.1.0.2", null, "export ETCDCTL_ENDPOINTS=10.1.0.1:2379,10.1.0.2:2379")]
    [InlineData("", "10.1.0.1,10.1.0.2", "export ETCDCTL_ENDPOINTS=10.1.0.1:2379,10.1.0.2:2379")]
    [InlineData("--endpoint 10.1.0.2:2379", "10.1.0.1,10.1.0.2", "export ENDPOINT=10.1.0.2:2379")]
    [InlineData("--endpoint 10.1.0.2:2379", null, "export ENDPOINT=10.1.0.2:2379")]
    [InlineData("--endpoint 10.1.0.2:2379", null, "Restart member 10.1.0.2:2379 on node 10.1.0.2: ")]
    [InlineData("--endpoints 10.1.0.1 --cacert ca --cert c --key k", null, "export ETCDCTL_CACERT=ca ETCDCTL_CERT=c ETCDCTL_KEY=k\n")]
    [InlineData("--endpoints 10.1.0.1 --user root:hunter2", null, "this cluster requires authentication")]
    [InlineData("--endpoints 10.1.0.1 --user root", null, "this cluster requires authentication")]
    [InlineData("--config.file c.yml --cluster b", null, "export ETCDCTL_ENDPOINTS=b1:2379")]
    [InlineData("--config.file c.yml --endpoint b1:2379", null, "export ETCDCTL_ENDPOINTS=b1:2379")]
    [InlineData("--config.file c.yml --endpoint b1:2379", "", "this cluster requires authentication")]
    public async Task Addresses_come_from_where_check_has_them(string flags, string? variable, string expected)
    {
        var variables = new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = variable ?? "" };
        var cli = await CommandRun.OfAsync("runbook EtcdEndpointDown " + flags, variables, File);

        cli.Error.Should().BeEmpty();
        cli.Output.Should().Contain(expected).And.NotContain("hunter2");
    }

    /// <summary>The addresses come from the exporter, but local certificate paths take precedence.</summary>
    [Theory]
    [InlineData(null, "export ETCDCTL_CACERT=/theirs     # paths on the exporter's host\n")]
    [InlineData("/mine", "export ETCDCTL_CACERT=/mine\n")]
    public async Task An_exporter_tells_the_rest(string? ca, string expected)
    {
        var facts = new RunbookFacts { Cluster = "prod", Endpoints = ["https://m1:2379"], CaFile = "/theirs", HasForeignPaths = true };
        await using var exporter = await TestServer.StartAsync(
            context => context.Response.WriteAsync(JsonSerializer.Serialize(facts, RunbookJsonContext.Default.RunbookFacts)));

        var cli = await CommandRun.OfAsync(
            $"runbook EtcdEndpointDown --exporter {exporter.Address}",
            ca is null ? null : new Dictionary<string, string> { ["ETCDCTL_CACERT"] = ca },
            path => path == "/mine" ? Authority : File(path));

        cli.Error.Should().BeEmpty();
        cli.Output.Should().Contain("export ETCDCTL_ENDPOINTS=https://m1:2379\n").And.Contain(expected);
    }

    /// <summary>An on-call engineer needs the runbook even if everything else fails.</summary>
    [Theory]
    [InlineData("--config.file c.yml", "warning: cannot fill in the endpoints; select a cluster with --cluster (available: a and b)\n")]
    [InlineData(
        "--config.file c.yml --cluster c", "warning: cannot fill in the endpoints; select a cluster with --cluster (available: a and b)\n")]
    [InlineData("--exporter http://CLOSED", "warning: request to http://CLOSED/runbooks/EtcdEndpointDown.json? failed: ")]
    public async Task What_cannot_be_had_is_said_and_the_runbook_printed(string flags, string warning)
    {
        using var port = new ClosedPort();

        var cli = await CommandRun.OfAsync("runbook EtcdEndpointDown " + flags.Replace("CLOSED", port.Address), null, File);

        cli.ExitCode.Should().Be(0);
        cli.Error.Should().StartWith(warning.Replace("CLOSED", port.Address));
        cli.Output.Should().StartWith("EtcdEndpointDown\n");
    }

    [Fact]
    public async Task Without_a_name_it_lists_all()
    {
        var cli = await CommandRun.OfAsync("runbook");

        cli.ExitCode.Should().Be(0);
        cli.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' ')[0]).Should()
            .BeInAscendingOrder(StringComparer.Ordinal).And.Equal(
                Alerts.All.Select(alert => alert.Name).Distinct().Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("runbook EtcdDiskStaled", "error: \"EtcdDiskStaled\": unknown runbook; did you mean EtcdDiskStalled?\n")]
    [InlineData("runbook x", "error: \"x\": unknown runbook; run 'etcd-probe-exporter runbook' to list all runbooks\n")]
    [InlineData("runbook EtcdNoLeader --endpoints ftp://a", "error: --endpoints \"ftp://a\": unsupported scheme")]
    [InlineData("runbook EtcdNoLeader --endpoint a/b", "error: --endpoint \"a/b\": an endpoint must not contain a path")]
    [InlineData("runbook EtcdNoLeader --config.file none", "error: --config.file \"none\": ")]
    [InlineData("runbook EtcdNoLeader --exporter a", "error: --exporter \"a\": ")]
    [InlineData("runbook EtcdNoLeader EtcdQuorumLost", "error: \"EtcdQuorumLost\": unknown subcommand")]
    public async Task What_is_not_there_is_refused(string line, string error)
    {
        var cli = await CommandRun.OfAsync(line);

        cli.ExitCode.Should().Be(2);
        cli.Output.Should().BeEmpty();
        cli.Error.Should().StartWith(error);
    }

    private static string Authority
    {
        get
        {
            using var certificates = new TestCertificates();
            return System.IO.File.ReadAllText(certificates.CaFile);
        }
    }

    /// <summary>Reads the configuration file. All other files fail as if only root could read them.</summary>
    private static string File(string path) => path == "c.yml"
        ? "clusters:\n- { name: a, endpoints: [a1] }\n- { name: b, endpoints: [b1], auth: { username: u, password: hunter2 } }\n"
        : throw new UnauthorizedAccessException();
}
