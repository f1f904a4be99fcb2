using System.Net;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;

namespace EtcdProbeExporter.Cli;

/// <summary>
/// The <c>healthcheck</c> subcommand. It queries <c>/-/healthy</c> on the local exporter, so that the container image needs no other HTTP
/// client. The result never depends on etcd.
/// </summary>
internal sealed class HealthCheckCommand() : CliCommand("healthcheck")
{
    private const string BinaryName = "etcd-probe-exporter";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Skips certificate verification. The request contains no secrets, and the certificate may not cover this address.</summary>
    private static readonly HttpClientConfiguration InsecureClient = new() { InsecureSkipVerify = true };

    private static readonly string ListenAddressFlag = WebSettings.ListenAddresses.Flag!;

    protected override string Usage => """
        Usage: etcd-probe-exporter healthcheck [flags]

        Checks that the exporter on this host responds on /-/healthy. Intended for
        container health checks. The result does not depend on the health of etcd.

        Without --web.listen-address, the address is taken from the command line of the
        running exporter process.

        Exit codes: 0 healthy, 1 unhealthy or unreachable, 2 invalid usage.

        """;

    public override async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        if (LoadConfiguration(context) is not { } configuration)
        {
            return context.ReportErrors();
        }

        var listen = configuration.Web.ListenAddresses[0];
        var path = $"{new IPEndPoint(GetConnectAddress(listen), listen.Port)}/-/healthy";
        var (_, error, _) = await ExporterClient.GetAsync(new Uri($"http://{path}"), InsecureClient, Timeout, cancellationToken);

        // The image's health check does not know the exporter's flags, so the only way to detect TLS is to try it.
        if (error is null
            || await ExporterClient.GetAsync(new Uri($"https://{path}"), InsecureClient, Timeout, cancellationToken) is (not null, _, _))
        {
            return ExitCode.Success;
        }

        await context.Environment.Error.WriteLineAsync(error, CancellationToken.None);
        return ExitCode.Failure;
    }

    /// <summary>
    /// Loads the configuration from the flags. If they have no listen address, it is taken from the command line of the running exporter.
    /// The image's health check command is fixed, and the exporter may be unable to write its address to a file.
    /// </summary>
    public static ExporterConfiguration? LoadConfiguration(CommandContext context)
    {
        var flags = context.Flags.ToDictionary();
        if (!flags.ContainsKey(ListenAddressFlag) && FindRunningListenAddresses(context.Environment) is { } addresses)
        {
            flags[ListenAddressFlag] = addresses;
        }

        return context.Validate((context with { Flags = flags }).Loader.LoadFlagsOnly());
    }

    protected override bool UsesSetting(Setting setting) => setting == WebSettings.ListenAddresses;

    private static IPAddress GetConnectAddress(ListenAddress listen)
    {
        if (listen.Address is null || listen.Address.Equals(IPAddress.Any))
        {
            return IPAddress.Loopback;
        }

        return listen.Address.Equals(IPAddress.IPv6Any) ? IPAddress.IPv6Loopback : listen.Address;
    }

    /// <summary>Returns the listen addresses of the first running exporter, or null to use the default address.</summary>
    private static IReadOnlyList<string>? FindRunningListenAddresses(CliEnvironment environment)
    {
        var exporters = environment.GetCommandLines().Select(ParseIfExporter).OfType<ParsedCommandLine>()
            .Where(line => line.Subcommand is RunCommand);
        var addressLists = exporters.Select(line => line.GetValues(WebSettings.ListenAddresses)).ToList();

        // If one of several exporters uses the default address, check that one. The same command does so when no process is visible.
        return addressLists.Count == 0 || addressLists.Exists(addresses => addresses.Count == 0) ? null : addressLists[0];
    }

    private static ParsedCommandLine? ParseIfExporter(IReadOnlyList<string> commandLine)
    {
        // The exporter is either the first argument, or the second after a launcher (dotnet or a QEMU emulator).
        var binaryIndex = commandLine.Take(2).ToList()
            .FindIndex(argument => Path.GetFileName(argument) is BinaryName or $"{BinaryName}.dll");
        return binaryIndex == 0 || (binaryIndex == 1 && IsLauncher(Path.GetFileName(commandLine[0])))
            ? new ParsedCommandLine(commandLine.Skip(binaryIndex + 1)) : null;
    }

    private static bool IsLauncher(string binary) => binary == "dotnet" || binary.StartsWith("qemu-", StringComparison.Ordinal);
}
