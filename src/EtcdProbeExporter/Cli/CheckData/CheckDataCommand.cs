using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>The <c>check-data</c> subcommand, which tests whether a stopped member may start with its data.</summary>
internal sealed class CheckDataCommand()
    : CliCommand("check-data", WalDirectory, PeerUrl, Summary, KeyPrefix, Output, CheckSettings.DialTimeout)
{
    private static readonly CommandFlag<string?> WalDirectory = new(
        "--wal-dir", ValueParsers.Text("directory"), "the member's --wal-dir [default: DIR/member/wal]");

    private static readonly CommandFlag<EndpointAddress?> PeerUrl = new(
        "--peer-url",
        new ValueParser<EndpointAddress?>("url", raw => raw.Text.Contains("://", StringComparison.Ordinal) && !raw.Text.Contains(',')
            ? EndpointAddress.Parse(raw.Text, tlsByDefault: false)
            : (null, "expected one URL, such as https://etcd1.invalid:2380")),
        "the member's advertised peer URL, which identifies it if DIR is empty or was copied");

    private static readonly CommandFlag<bool> Summary = new(
        "--summary", ValueParsers.Switch, "also print the IDs, revisions and key counts, which reads the whole database");

    private static readonly CommandFlag<string?> KeyPrefix = new(
        "--key-prefix",
        new ValueParser<string?>("prefix", raw => (raw.Text, KeyPrefixValidator.Validate(raw.Text))),
        "prefix of the probes' keys, which are not application keys [default: probe.key_prefix, or /etcd-probe/]");

    private static readonly CommandFlag<CheckOutput> Output = new(
        "--output -o", ValueParsers.OneOf<CheckOutput>("format"), "output format: table or json [default: table]");

    public override bool HasPositionalArgument => true;

    public override bool SelectsCluster => true;

    protected override string Usage => """
        Usage: etcd-probe-exporter check-data DIR [flags] [-o json]
               etcd-probe-exporter check-data FILE [-o json]

        Tests whether a stopped member may start with the data directory DIR. It
        compares the data with the endpoints, and with the other members in the data's
        own list. The first line is the verdict and its reason. The command writes
        nothing, to the disk or to etcd, and prints no key or value.

        FILE is a snapshot, or a copy of a member's file member/snap/db. The command
        then prints its revision and key count, and does not contact etcd.

        Exit codes: 0 no test objects to a start, or no member responds, 1 keep the
        member stopped, or FILE is damaged or has no application keys, 2 invalid usage,
        DIR is unreadable, hangs or has the data in a subdirectory, or the running
        members reject the connection or the login.

        Example:
          etcd-probe-exporter check-data /var/lib/etcd \
              --endpoints etcd1.invalid:2379,etcd2.invalid:2379,etcd3.invalid:2379

        """;

    public override async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var path = context.Arguments.PositionalArgument ?? "";
        if (path.Length == 0)
        {
            context.Errors.Add(new SettingOrigin("DIR"), "missing argument; for example: etcd-probe-exporter check-data /var/lib/etcd");
        }

        var disk = new DiskAccess(context.Environment, cancellationToken);
        var check = new DataCheck(context, disk, path)
        {
            WalDirectory = context.ReadFlag(WalDirectory),
            PeerUrl = context.ReadFlag(PeerUrl),
            WantsSummary = context.ReadFlag(Summary),
            KeyPrefix = context.ReadFlag(KeyPrefix),
            Format = context.ReadFlag(Output),
        };
        try
        {
            var isFile = await disk.RunAsync(() => FileStatus.FromPath(path) is { IsRegular: true });
            return isFile ? await check.CheckFileAsync(cancellationToken) : await check.CheckDirectoryAsync(cancellationToken);
        }
        catch (UnauthorizedAccessException)
        {
            return context.Fail($"{QuotedText.QuoteIfNeeded(path)}: permission denied; run as root or as etcd's user", ExitCode.Usage);
        }
        catch (Exception e) when (e is (IOException and not OutputFailedException) or TimeoutException)
        {
            return context.Fail($"{QuotedText.QuoteIfNeeded(path)}: {e.Message}", ExitCode.Usage);
        }
    }

    protected override bool UsesSetting(Setting setting)
    {
        Setting[] connectionSettings =
        [
            ClusterSettings.Name, ClusterSettings.Endpoints, ClusterSettings.DiscoverySrv, ClusterSettings.DiscoverySrvName,
            ClusterSettings.DiscoverySrvInsecure, .. TlsSettings.Group.All, .. AuthSettings.Group.All, ConfigurationFile.Location,
            ProbeSettings.Timeout, CheckSettings.DialTimeout,
        ];
        return connectionSettings.Contains(setting);
    }
}
