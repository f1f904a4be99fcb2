using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Cli;

/// <summary>Tests the <c>report</c> subcommand on the journal of an exporter that is no longer running.</summary>
public sealed class ReportFromJournalTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Fact]
    public async Task Open_incident_is_reported_as_of_the_last_journal_entry()
    {
        var states = new TestIncidentRecorder();
        states.Record(TestClusters.Healthy());
        states.Record(TestClusters.HungLeader(), 20);
        var file = new RotatingFile(_file, 1 << 20);
        states.Lines.ForEach(line => file.Append(line.ToBytes()));

        using StringWriter output = new();
        var environment = new CliEnvironment(output, TextWriter.Null, _ => null, (_, _) => "") { OutputWidth = 100 };
        var (code, _) = await CliRun.RunAsync(["report", "--journal", _file], environment);

        code.Should().Be(ExitCode.Success);
        var lastWrittenAt = states.Lines[^1].At.UtcDateTime;
        output.ToString().Should().MatchRegex(
            $"  when        since 2026-03-01 02:59:55 UTC, for [0-9]+ s, ongoing as of {lastWrittenAt:yyyy-MM-dd HH:mm:ss} UTC\n");
    }

    public void Dispose() => File.Delete(_file);
}
