using System.Text;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>Tests which credentials the subcommands send to a running exporter.</summary>
public sealed class ExporterCallTests
{
    [Theory]
    [InlineData("--user=alice|--password= secret ", "alice: secret ")]
    [InlineData("--user=alice:secret|--password=", "alice:secret")]
    [InlineData("--user=|--cert=", "")]
    public async Task Report_reads_credentials_as_check_does(string flags, string user) =>
        (await UserAsync(["report", .. flags.Split('|'), "--url"])).Should().Be(user);

    [Fact]
    public async Task Report_reads_a_switch_as_check_does() =>
        (await CommandRun.OfAsync("report --journal /nowhere --insecure-skip-tls-verify=perhaps")).Error.Should()
            .StartWith("error: --insecure-skip-tls-verify \"perhaps\": expected true or false");

    /// <summary>etcd's keys are often readable only by root, and an on-call engineer may not be running as root.</summary>
    [Fact]
    public async Task Runbook_asks_although_the_certificates_of_etcd_cannot_be_read() =>
        (await UserAsync(["runbook", "EtcdNoLeader", "--cacert=/ca", "--cert=/cert", "--key=/key", "--exporter"])).Should().Be("");

    [Theory]
    [InlineData(401, "--user=alice:secret", null, "", "alice:secret")]
    [InlineData(200, "--user=alice:secret", null, "")]
    [InlineData(401, "--user=alice", "secret", "")] // A password from the environment is only for etcd.
    public async Task Check_tries_the_user_that_was_typed_where_the_exporter_asks_for_one(
        int status, string flag, string? variable, params string[] sent)
    {
        var users = new List<string>();
        await using var server = await TestServer.StartAsync(context =>
        {
            if (context.Request.Path == "/api/v1/status")
            {
                users.Add(UserOf(context));
            }

            context.Response.StatusCode = status;
            return Task.CompletedTask;
        });
        var environment = new CliEnvironment(
            TextWriter.Null, TextWriter.Null, name => name == "ETCDCTL_PASSWORD" ? variable : null, _ => throw new FileNotFoundException());
        string[] line = ["check", $"--endpoints={server.Address.Authority}", flag, $"--exporter={server.Address}"];

        await CommandLine.RunAsync(line, ExporterHost.RunAsync, CheckRound.RunAsync, environment);

        users.Should().Equal(sent);
    }

    [Theory]
    [InlineData("https://exporter", true)]
    [InlineData("http://localhost", true)]
    [InlineData("http://exporter", false)]
    public void A_password_that_may_be_that_of_etcd_crosses_no_network_in_the_open(string url, bool isSent)
    {
        var client = new HttpClientConfiguration { SpareUser = new AuthConfiguration { Username = "root", Password = "secret" } };

        (client.AsSpareUser(new Uri(url)) is not null).Should().Be(isSent);
    }

    private static string UserOf(HttpContext context) =>
        Encoding.UTF8.GetString(Convert.FromBase64String(context.Request.Headers.Authorization.ToString().Split(' ')[^1]));

    /// <summary>
    /// Runs the arguments with a test server's URL appended. Returns the credentials that the server received, or null if there was no
    /// request.
    /// </summary>
    private static async Task<string?> UserAsync(string[] words)
    {
        string? user = null;
        await using var server = await TestServer.StartAsync(context =>
        {
            user = UserOf(context);
            return Task.CompletedTask;
        });
        var environment = new CliEnvironment(TextWriter.Null, TextWriter.Null, _ => null, _ => throw new UnauthorizedAccessException());
        await CommandRun.OfAsync([.. words, $"{server.Address}"], environment);
        return user;
    }
}
