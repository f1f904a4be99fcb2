using System.Text;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Tests.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Cli;

/// <summary>Tests which credentials the subcommands send to a running exporter.</summary>
public sealed class ExporterClientTests
{
    [Theory]
    [InlineData("--user=alice|--password= secret ", "alice: secret ")]
    [InlineData("--user=alice:secret|--password=", "alice:secret")]
    [InlineData("--user=|--cert=", "")]
    public async Task Report_parses_credential_flags_like_check(string flags, string user) =>
        (await CaptureCredentialsAsync(["report", .. flags.Split('|'), "--url"])).Should().Be(user);

    [Fact]
    public async Task Report_rejects_an_invalid_switch_value() =>
        (await CliRun.RunAsync("report --journal /nowhere --insecure-skip-tls-verify=perhaps")).Error.Should()
            .StartWith("error: --insecure-skip-tls-verify \"perhaps\": expected true or false");

    /// <summary>etcd's keys are often readable only by root, and an on-call engineer may not be running as root.</summary>
    [Fact]
    public async Task Runbook_queries_the_exporter_if_etcd_certificates_are_unreadable() =>
        (await CaptureCredentialsAsync(["runbook", "EtcdNoLeader", "--cacert=/ca", "--cert=/cert", "--key=/key", "--exporter"])).Should()
            .Be("");

    [Theory]
    [InlineData(401, "--user=alice:secret", null, "", "alice:secret")]
    [InlineData(200, "--user=alice:secret", null, "")]
    [InlineData(401, "--user=alice", "secret", "")] // A password from the environment is only for etcd.
    public async Task Check_retries_with_command_line_credentials_on_401(
        int status, string flag, string? variable, params string[] sent)
    {
        var users = new List<string>();
        await using var server = await TestServer.StartAsync(context =>
        {
            if (context.Request.Path == "/api/v1/status")
            {
                users.Add(GetCredentials(context));
            }

            context.Response.StatusCode = status;
            return Task.CompletedTask;
        });
        var environment = new CliEnvironment(
            TextWriter.Null, TextWriter.Null, name => name == "ETCDCTL_PASSWORD" ? variable : null,
            (_, _) => throw new FileNotFoundException());
        string[] line = ["check", $"--endpoints={server.Address.Authority}", flag, $"--exporter={server.Address}"];

        await CommandLine.RunAsync(line, ExporterHost.RunAsync, CheckRunner.RunAsync, environment);

        users.Should().Equal(sent);
    }

    [Theory]
    [InlineData("https://exporter", true)]
    [InlineData("http://localhost", true)]
    [InlineData("http://exporter", false)]
    public void Etcd_password_is_not_sent_over_plain_HTTP_to_a_remote_host(string url, bool isSent)
    {
        var client = new HttpClientConfiguration { FallbackUser = new AuthConfiguration { Username = "root", Password = "secret" } };

        (client.WithFallbackUser(new Uri(url)) is not null).Should().Be(isSent);
    }

    private static string GetCredentials(HttpContext context) =>
        Encoding.UTF8.GetString(Convert.FromBase64String(context.Request.Headers.Authorization.ToString().Split(' ')[^1]));

    /// <summary>
    /// Runs the arguments with a test server's URL appended. Returns the credentials that the server received, or null if there was no
    /// request.
    /// </summary>
    private static async Task<string?> CaptureCredentialsAsync(string[] args)
    {
        string? user = null;
        await using var server = await TestServer.StartAsync(context =>
        {
            user = GetCredentials(context);
            return Task.CompletedTask;
        });
        var environment = new CliEnvironment(
            TextWriter.Null, TextWriter.Null, _ => null, (_, _) => throw new UnauthorizedAccessException());
        await CliRun.RunAsync([.. args, $"{server.Address}"], environment);
        return user;
    }
}
