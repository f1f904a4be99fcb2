using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Cli;

/// <summary>Tests the runbook subcommand and the layout of its output.</summary>
public sealed class RunbookCommandTests
{
    [Theory]
    [InlineData("runbook EtcdDiskStalled")]
    [InlineData("runbook etcddiskstalled")]
    public async Task Runbook_without_an_exporter_has_its_sections_and_no_first_step(string line)
    {
        var cli = await CliRun.RunAsync(line);

        cli.ExitCode.Should().Be(0);
        cli.Error.Should().BeEmpty();
        cli.Output.Should().StartWith("EtcdDiskStalled\netcd member disk is stalled.\n\nMeaning\n")
            .And.MatchRegex("(?s)\nImpact\n.*\nDiagnosis\n.*\nMitigation\n");
    }

    [Fact]
    public async Task Shared_procedure_is_printed_without_a_first_step() =>
        (await CliRun.RunAsync("runbook platforms")).Output.Should().StartWith("Platforms\n").And.Contain("Read the log\n")
            .And.NotContain("Do now");

    [Fact]
    public async Task Prose_is_wrapped_but_commands_are_not()
    {
        foreach (var name in Runbook.All.Select(runbook => runbook.Name))
        {
            var lines = (await CliRun.RunAsync("runbook " + name)).Output.Split('\n');

            // A URL cannot be wrapped, so it may fill a longer line on its own.
            lines.Where(text => text.Trim().Contains(' ')).Should()
                .OnlyContain(text => text.Length <= 100 || text.StartsWith("    ") || text.Contains('`'), name);
            lines.Should().OnlyContain(text => text.Count(c => c == '`') % 2 == 0, "a command must not be split across lines");
        }
    }

    /// <summary>If an example address were pasted into a shell, it would overwrite the user's real setting.</summary>
    [Fact]
    public async Task Example_addresses_are_commented_out_if_no_endpoints_are_configured()
    {
        foreach (var name in Runbook.All.Select(runbook => runbook.Name))
        {
            var lines = (await CliRun.RunAsync("runbook " + name)).Output.Split('\n').Where(line => line.StartsWith("    ")).ToList();

            lines.Where(line => !line.TrimStart().StartsWith('#')).Should()
                .NotContain(line => line.Contains("etcd1.invalid") || line.Contains("=$ENDPOINT"), name);
        }
    }

    [Theory]
    [InlineData("--endpoints 10.1.0.1,10.1.0.2", null, "export ETCDCTL_ENDPOINTS=10.1.0.1:2379,10.1.0.2:2379")]
    [InlineData("", "10.1.0.1,10.1.0.2", "export ETCDCTL_ENDPOINTS=10.1.0.1:2379,10.1.0.2:2379")]
    [InlineData("--endpoint 10.1.0.2:2379", "10.1.0.1,10.1.0.2", "export ENDPOINT=10.1.0.2:2379")]
    [InlineData("--endpoint 10.1.0.2:2379", null, "export ENDPOINT=10.1.0.2:2379")]
    [InlineData("--endpoints 10.1.0.1 --cacert ca --cert c --key k", null, "export ETCDCTL_CACERT=ca ETCDCTL_CERT=c ETCDCTL_KEY=k; fi\n")]
    [InlineData("--endpoints 10.1.0.1 --user root:hunter2", null, "this cluster requires authentication")]
    [InlineData("--endpoints 10.1.0.1 --user root", null, "this cluster requires authentication")]
    [InlineData("--config.file c.yml --cluster b", null, "export ETCDCTL_ENDPOINTS=b1:2379")]
    [InlineData("--config.file c.yml --endpoint b1:2379", null, "export ETCDCTL_ENDPOINTS=b1:2379")]
    [InlineData("--config.file c.yml --endpoint b1:2379", "", "this cluster requires authentication")]
    public async Task Addresses_come_from_flags_variables_or_the_configuration_file(string flags, string? variable, string expected)
    {
        var variables = new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = variable ?? "" };
        var cli = await CliRun.RunAsync("runbook EtcdEndpointDown " + flags, variables, ReadFile);

        cli.Error.Should().BeEmpty();
        cli.Output.Should().Contain(expected).And.NotContain("hunter2");
    }

    [Theory]
    [InlineData("{ name: prod }", "shell")]
    [InlineData("{ name: prod, endpoints: [file] }", "file")]
    public async Task Only_cluster_of_a_file_takes_what_it_lacks_from_the_variables(string cluster, string host)
    {
        var variables = new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = host, ["ETCDCTL_CACERT"] = "/mine" };

        var cli = await CliRun.RunAsync(
            "runbook EtcdEndpointDown --config.file one.yml --cluster prod",
            variables,
            (path, _) => path == "one.yml" ? $"clusters: [{cluster}]" : CaPem);

        cli.Error.Should().Be(host == "file" ? "warning: ETCDCTL_ENDPOINTS: ignored because the configuration file sets endpoints\n" : "");
        cli.Output.Should().Contain($"export ETCDCTL_ENDPOINTS=https://{host}:2379\n").And.Contain("export ETCDCTL_CACERT=/mine");
    }

    /// <summary>The variable is left over from a block of another cluster's runbook.</summary>
    [Theory]
    [InlineData("{ name: default, endpoints: [file] }", "--cluster default")]
    [InlineData("{ name: prod, endpoints: [file] }", "")]
    [InlineData("{ name: prod, endpoints: [file] }, { name: test, endpoints: [other] }", "--endpoint file:2379")]
    public async Task Endpoints_of_the_file_are_not_replaced_by_those_of_the_shell(string clusters, string flags)
    {
        var variables = new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = "10.9.9.9" };

        var cli = await CliRun.RunAsync(
            $"runbook EtcdEndpointDown --config.file c.yml {flags}".TrimEnd(), variables, (_, _) => $"clusters: [{clusters}]");

        cli.Error.Should().StartWith("warning: ETCDCTL_ENDPOINTS: ignored");
        cli.Output.Should().Contain("\n    export ETCDCTL_ENDPOINTS=file:2379\n").And.NotContain("10.9.9.9");
    }

    [Theory]
    [InlineData("--exporter http://CLOSED", "")]
    [InlineData("--exporter http://CLOSED", "10.9.9.9")]
    [InlineData("--config.file c.yml", "10.9.9.9")]
    public async Task Named_cluster_that_cannot_be_looked_up_is_not_replaced_by_that_of_the_shell(string flags, string variable)
    {
        using var port = new ClosedPort();
        var variables = new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = variable };

        var cli = await CliRun.RunAsync(
            $"runbook EtcdAlarmNoSpace --cluster c {flags.Replace("CLOSED", port.Address)}", variables, ReadFile);

        cli.Output.Should().Contain("\n    export ETCDCTL_ENDPOINTS=${MEMBERS_").And.NotContain("10.9.9.9");
    }

    [Theory]
    [InlineData("--endpoints b1")]
    [InlineData("--config.file c.yml")]
    public async Task Endpoints_on_the_command_line_stand_in_for_an_exporter_that_is_down(string flags)
    {
        using var port = new ClosedPort();
        var variables = new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = "10.9.9.9" };

        var cli = await CliRun.RunAsync(
            $"runbook EtcdAlarmNoSpace --exporter http://{port.Address} --cluster b {flags}", variables, ReadFile);

        cli.Output.Should().Contain("export ETCDCTL_ENDPOINTS=b1:2379");
    }

    /// <summary>The addresses come from the exporter, but local certificate paths take precedence.</summary>
    [Theory]
    [InlineData(null, "export ETCDCTL_CACERT=/theirs; fi     # paths on the exporter's host\n")]
    [InlineData("/mine", "export ETCDCTL_CACERT=/mine; fi\n")]
    public async Task Exporter_supplies_addresses_and_local_certificates_take_precedence(string? ca, string expected)
    {
        var runbookContext = new RunbookContext
        {
            Cluster = "prod",
            Endpoints = ["https://m1:2379"],
            CaFile = "/theirs",
            HasForeignPaths = true,
        };
        await using var exporter = await TestServer.StartAsync(
            context => context.Response.WriteAsync(JsonSerializer.Serialize(runbookContext, RunbookJsonContext.Default.RunbookContext)));

        var cli = await CliRun.RunAsync(
            $"runbook EtcdEndpointDown --exporter {exporter.Address}",
            ca is null ? null : new Dictionary<string, string> { ["ETCDCTL_CACERT"] = ca },
            (path, encoding) => path == "/mine" ? CaPem : ReadFile(path, encoding));

        cli.Error.Should().BeEmpty();
        cli.Output.Should().Contain("export ETCDCTL_ENDPOINTS=https://m1:2379\n").And.Contain(expected);
    }

    /// <summary>An on-call engineer needs the runbook even if everything else fails.</summary>
    [Theory]
    [InlineData("--config.file c.yml", "warning: cannot fill in the endpoints; select a cluster with --cluster (available: a and b)\n")]
    [InlineData(
        "--config.file c.yml --cluster c", "warning: cannot fill in the endpoints; select a cluster with --cluster (available: a and b)\n")]
    [InlineData("--exporter http://CLOSED", "warning: request to http://CLOSED/runbooks/EtcdEndpointDown.json? failed: ")]
    public async Task Runbook_is_printed_with_a_warning_if_addresses_are_unavailable(string flags, string warning)
    {
        using var port = new ClosedPort();

        var cli = await CliRun.RunAsync("runbook EtcdEndpointDown " + flags.Replace("CLOSED", port.Address), null, ReadFile);

        cli.ExitCode.Should().Be(0);
        cli.Error.Should().StartWith(warning.Replace("CLOSED", port.Address));
        cli.Output.Should().StartWith("EtcdEndpointDown\n");
    }

    [Fact]
    public async Task Runbook_without_a_name_lists_all_runbooks()
    {
        var cli = await CliRun.RunAsync("runbook");

        cli.ExitCode.Should().Be(0);
        cli.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' ')[0]).Should().Equal(
            AlertCatalog.All.Select(alert => alert.Name).Distinct().Order(StringComparer.Ordinal)
                .Concat(["DatabaseSpace", "MemberWillNotStart", "OpenShift", "Platforms", "Restore", "ShellFunctions", "StatefulSet"]));
    }

    [Theory]
    [InlineData("runbook EtcdDiskStaled", "error: \"EtcdDiskStaled\": unknown runbook; did you mean EtcdDiskStalled?\n")]
    [InlineData("runbook x", "error: \"x\": unknown runbook; run 'etcd-probe-exporter runbook' to list all runbooks\n")]
    [InlineData("runbook EtcdNoLeader --endpoints ftp://a", "error: --endpoints \"ftp://a\": unsupported scheme")]
    [InlineData("runbook EtcdNoLeader --endpoint a/b", "error: --endpoint \"a/b\": an endpoint must not contain a path")]
    [InlineData("runbook EtcdNoLeader --config.file none", "error: --config.file \"none\": ")]
    [InlineData("runbook EtcdNoLeader --exporter a", "error: --exporter \"a\": ")]
    [InlineData("runbook EtcdNoLeader EtcdQuorumLost", "error: \"EtcdQuorumLost\": unknown subcommand")]
    public async Task Unknown_runbook_or_invalid_flag_exits_with_2(string line, string error)
    {
        var cli = await CliRun.RunAsync(line);

        cli.ExitCode.Should().Be(2);
        cli.Output.Should().BeEmpty();
        cli.Error.Should().StartWith(error);
    }

    private static string CaPem
    {
        get
        {
            using var certificates = new TestCertificates();
            return System.IO.File.ReadAllText(certificates.CaFile);
        }
    }

    /// <summary>Reads the configuration file. All other files fail as if only root could read them.</summary>
    private static string ReadFile(string path, Encoding? encoding) => path == "c.yml"
        ? "clusters:\n- { name: a, endpoints: [a1] }\n- { name: b, endpoints: [b1], auth: { username: u, password: hunter2 } }\n"
        : throw new UnauthorizedAccessException();
}
