using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Tests.Commands;
using EtcdProbeExporter.Tests.Findings;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Tests the <c>report</c> subcommand on the journal of an exporter that is no longer running.</summary>
public sealed class ReportCallTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Fact]
    public async Task An_incident_lasts_until_the_exporter_last_wrote_and_not_until_today()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader(), 20);
        var file = new AppendFile(_file, 1 << 20);
        rounds.Lines.ForEach(line => file.Append(line.ToBytes()));

        using StringWriter output = new();
        var environment = new CliEnvironment(output, TextWriter.Null, _ => null, _ => "") { OutputWidth = 100 };
        var (code, _) = await CommandRun.OfAsync(["report", "--journal", _file], environment);

        code.Should().Be(ExitCode.Success);
        var seen = rounds.Lines[^1].At.UtcDateTime;
        output.ToString().Should().MatchRegex(
            $"  when      since 2026-03-01 02:59:55 UTC, for [0-9]+ s, ongoing as of {seen:yyyy-MM-dd HH:mm:ss} UTC\n");
    }

    public void Dispose() => File.Delete(_file);
}
