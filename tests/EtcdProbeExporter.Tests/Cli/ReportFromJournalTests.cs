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
            $"  When: since 2026-03-01 02:59:55 UTC, for [0-9]+ s, ongoing as of {lastWrittenAt:yyyy-MM-dd HH:mm:ss} UTC\n");
    }

    [Fact]
    public async Task Signal_ends_the_command_while_it_is_busy()
    {
        var states = new TestIncidentRecorder();
        states.Record(TestClusters.HungLeader());
        await File.WriteAllBytesAsync(_file, states.Lines[^1].ToBytes());
        using var signal = new CancellationTokenSource();
        using var output = new BlockedWriter(signal);
        using StringWriter error = new();
        var environment = new CliEnvironment(output, error, _ => null, (_, _) => "");
        HostedCommand unused = (_, _, _) => throw new InvalidOperationException();

        var run = Task.Run(() => CommandLine.RunAsync(["report", "--journal", _file], unused, unused, environment, signal.Token));

        (await run.WaitAsync(Condition.Deadline)).Should().Be(ExitCode.Failure);
        error.ToString().Should().Be("interrupted\n");
        output.Unblocked.SetResult();
    }

    public void Dispose() => File.Delete(_file);

    /// <summary>Sends the signal at the first write, which then blocks like a full pipe.</summary>
    private sealed class BlockedWriter(CancellationTokenSource signal) : StringWriter
    {
        public TaskCompletionSource Unblocked { get; } = new();

        public override void Write(string? value)
        {
            signal.CancelAfter(TimeSpan.Zero);
            Unblocked.Task.Wait();
        }
    }
}
