using System.Net;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// The <c>healthcheck</c> subcommand. It queries <c>/-/healthy</c> on the local exporter, so that the container image needs no other HTTP
/// client. The result never depends on etcd.
/// </summary>
internal sealed class HealthCheckCommand() : Verb("healthcheck")
{
    private const string Program = "etcd-probe-exporter";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Skips certificate verification. The request contains no secrets, and the certificate may not cover this address.</summary>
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

        // The image's health check does not know the exporter's flags, so the only way to detect TLS is to try it.
        if (objection is null
            || await ExporterCall.GetAsync(new Uri($"https://{path}"), Anyone, Timeout, cancellationToken) is (not null, _, _))
        {
            return ExitCode.Success;
        }

        await call.Environment.Error.WriteLineAsync(objection);
        return ExitCode.Failure;
    }

    /// <summary>
    /// Loads the configuration from the flags. If they have no listen address, it is taken from the command line of the running exporter.
    /// The image's health check command is fixed, and the exporter may be unable to write its address to a file.
    /// </summary>
    public static ExporterConfiguration? Load(CommandCall call)
    {
        var flags = call.Flags.ToDictionary();
        var running = call.Environment.CommandLines().Select(OfThisProgram).Where(line => line?.Verb is RunCommand)
            .Select(line => line!.Texts(WebSettings.ListenAddresses));

        // If one of several exporters uses the default address, check that one. The same command does so when no process is visible.
        if (!flags.ContainsKey(ListenAddress) && running.ToList() is [var first, ..] all && all.TrueForAll(given => given.Count > 0))
        {
            flags[ListenAddress] = first;
        }

        return call.Accept((call with { Flags = flags }).Loader.LoadFlags());
    }

    protected override bool Reads(Setting setting) => setting == WebSettings.ListenAddresses;

    private static ParsedLine? OfThisProgram(IReadOnlyList<string> commandLine)
    {
        // The exporter is either the first argument, or the second after a launcher (dotnet or a QEMU emulator).
        var own = commandLine.Take(2).ToList().FindIndex(word => Path.GetFileName(word) is Program or $"{Program}.dll");
        return own == 0 || (own == 1 && IsRunner(Path.GetFileName(commandLine[0]))) ? new ParsedLine(commandLine.Skip(own + 1)) : null;
    }

    private static bool IsRunner(string program) => program == "dotnet" || program.StartsWith("qemu-", StringComparison.Ordinal);
}
