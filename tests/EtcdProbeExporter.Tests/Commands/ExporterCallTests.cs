using System.Text;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Tests.Web;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>With which credentials the verbs ask a running exporter.</summary>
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

    /// <summary>The keys of etcd are often for root alone, and whoever is paged is not root yet.</summary>
    [Fact]
    public async Task Runbook_asks_although_the_certificates_of_etcd_cannot_be_read() =>
        (await UserAsync(["runbook", "EtcdNoLeader", "--cacert=/ca", "--cert=/cert", "--key=/key", "--exporter"])).Should().Be("");

    /// <summary>Name and password that arrive at the address which is put behind these words; null: no request does.</summary>
    private static async Task<string?> UserAsync(string[] words)
    {
        string? user = null;
        await using var server = await TestServer.StartAsync(context =>
        {
            user = Encoding.UTF8.GetString(Convert.FromBase64String(context.Request.Headers.Authorization.ToString().Split(' ')[^1]));
            return Task.CompletedTask;
        });
        var environment = new CliEnvironment(TextWriter.Null, TextWriter.Null, _ => null, _ => throw new UnauthorizedAccessException());
        await CommandRun.OfAsync([.. words, $"{server.Address}"], environment);
        return user;
    }
}
