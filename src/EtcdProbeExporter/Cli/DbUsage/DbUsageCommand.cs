using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli.DbUsage;

/// <summary>The <c>db-usage</c> subcommand, which shows the keys that fill a snapshot or a copy of a member's database file.</summary>
internal sealed class DbUsageCommand() : CliCommand("db-usage", Prefix, Output)
{
    /// <summary>EWOULDBLOCK on Linux. .NET takes a shared flock(2) on a file that it opens, and a running member holds the lock.</summary>
    private const int LockedError = 11;

    private static readonly CommandFlag<string?> Prefix = new(
        "--prefix", ValueParsers.Text("prefix"), @"rank only the keys with this prefix; \xNN stands for a byte");

    private static readonly CommandFlag<CheckOutput> Output = new(
        "--output -o", ValueParsers.OneOf<CheckOutput>("format"), "output format: table or json [default: table]");

    public override bool HasPositionalArgument => true;

    protected override string Usage => """
        Usage: etcd-probe-exporter db-usage FILE [--prefix PREFIX] [-o json]

        Shows what fills an etcd database: its live data and history, the largest
        prefixes and keys, and what would free space. FILE is a snapshot, or a copy of
        a member's file member/snap/db. The command never contacts etcd, writes a file
        or prints a value.

        Exit codes: 0 success, 2 invalid usage or FILE cannot be read.

        Example:
          etcdctl snapshot save etcd.db
          etcd-probe-exporter db-usage etcd.db

        """;

    public override async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var path = context.Arguments.PositionalArgument ?? "";
        if (path.Length == 0)
        {
            context.Errors.Add(new SettingOrigin("FILE"), "missing argument; for example: etcd-probe-exporter db-usage etcd.db");
        }

        var format = context.ReadFlag(Output);
        if (context.Errors.HasErrors)
        {
            return context.ReportErrors();
        }

        var scanner = new DatabaseScanner(path);
        var scan = scanner.ScanAsync(cancellationToken);
        await ProgressIndicator.ShowAsync(scan, () => $"Reading the database: {scanner.Progress:0%}", context.Environment);
        try
        {
            return Report(await scan, format, context);
        }
        catch (Exception e) when (e is InvalidDataException or (IOException and not OutputFailedException) or UnauthorizedAccessException)
        {
            return context.Fail($"{QuotedText.QuoteIfNeeded(path)}: {DescribeError(e)}", ExitCode.Usage);
        }
    }

    private static int Report(DatabaseContents contents, CheckOutput format, CommandContext context)
    {
        if (contents.Meta.IsFallback)
        {
            context.Warn("one of the two meta pages is damaged, so the figures may lack the last transaction");
        }

        // ReadFlag would remove quotes and spaces, which can be part of a key.
        var prefix = context.Arguments.GetValues(Prefix) is [.., var last] ? KeyText.Parse(last) : [];
        var whole = UsageRanking.Create(contents.Keys, []);
        var ranking = prefix.Length == 0 ? whole : UsageRanking.Create(contents.Keys, prefix);
        var remedy = SpaceRemedy.Choose(contents, whole);
        return context.WriteResult(format == CheckOutput.Json
            ? UsageJsonFormatter.Format(contents, whole.Scope, ranking, remedy)
            : UsageTextFormatter.Format(contents, whole.Scope, ranking, remedy, context.Environment.OutputWidth));
    }

    private static string DescribeError(Exception exception) => exception switch
    {
        IOException { HResult: LockedError } => "the file is locked, likely by a running member; use etcdctl snapshot save",
        UnauthorizedAccessException => "permission denied",
        _ => RegularFile.DescribeError(exception),
    };
}
