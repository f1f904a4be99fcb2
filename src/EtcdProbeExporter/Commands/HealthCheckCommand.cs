using System.Net;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// The verb <c>healthcheck</c>: asks <c>/-/healthy</c> of the exporter on this machine, so that a container needs no other program for it.
/// Never depends on etcd.
/// </summary>
internal sealed class HealthCheckCommand() : Verb("healthcheck")
{
    private const string Program = "etcd-probe-exporter";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>What is asked is no secret, and the certificate need not be for this address.</summary>
    private static readonly HttpClientConfiguration Anyone = new() { InsecureSkipVerify = true };

    private static readonly string ListenAddress = WebSettings.ListenAddresses.Flag!;

    protected override string Usage => """
        Usage: etcd-probe-exporter healthcheck [flags]

        Checks that the exporter on this host responds on /-/healthy. Intended for
        container health checks. The result does not depend on the health of etcd.

        Without --web.listen-address, the address is taken from the command line of the
        running exporter process.

        Exit codes: 0 healthy, 1 unhealthy or unreachable, 2 invalid usage.

        """;

    public override async Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken)
    {
        if (Load(call) is not { } configuration)
        {
            return call.Refuse();
        }

        var listen = configuration.Web.ListenAddresses[0];
        var address = listen.Address is null || listen.Address.Equals(IPAddress.Any) ? IPAddress.Loopback
            : listen.Address.Equals(IPAddress.IPv6Any) ? IPAddress.IPv6Loopback
            : listen.Address;
        var path = $"{new IPEndPoint(address, listen.Port)}/-/healthy";
        var (_, objection, _) = await ExporterCall.GetAsync(new Uri($"http://{path}"), Anyone, Timeout, cancellationToken);

        // An image's health check is the same whatever flags the exporter was given: whether it speaks TLS shows only when it is asked.
        if (objection is null
            || await ExporterCall.GetAsync(new Uri($"https://{path}"), Anyone, Timeout, cancellationToken) is (not null, _, _))
        {
            return ExitCode.Success;
        }

        await call.Environment.Error.WriteLineAsync(objection);
        return ExitCode.Failure;
    }

    /// <summary>
    /// Its own flags, or, where they name no address, that of the exporter that runs: the health check of an image is the same line
    /// whatever that one was started with, and it may write no file that would tell.
    /// </summary>
    public static ExporterConfiguration? Load(CommandCall call)
    {
        var flags = call.Flags.ToDictionary();
        var running = call.Environment.CommandLines().Select(OfThisProgram).Where(line => line?.Verb is RunCommand)
            .Select(line => line!.Texts(WebSettings.ListenAddresses));

        // Of several, the one at the default address is meant: that is what the same words mean where no process can be seen.
        if (!flags.ContainsKey(ListenAddress) && running.ToList() is [var first, ..] all && all.TrueForAll(given => given.Count > 0))
        {
            flags[ListenAddress] = first;
        }

        return call.Accept((call with { Flags = flags }).Loader.LoadFlags());
    }

    protected override bool Reads(Setting setting) => setting == WebSettings.ListenAddresses;

    private static ParsedLine? OfThisProgram(IReadOnlyList<string> commandLine)
    {
        // Its own name, or the second word after what runs it: dotnet, or an emulator of another processor.
        var own = commandLine.Take(2).ToList().FindIndex(word => Path.GetFileName(word) is Program or $"{Program}.dll");
        return own == 0 || (own == 1 && IsRunner(Path.GetFileName(commandLine[0]))) ? new ParsedLine(commandLine.Skip(own + 1)) : null;
    }

    private static bool IsRunner(string program) => program == "dotnet" || program.StartsWith("qemu-", StringComparison.Ordinal);
}
