using System.Text;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Metrics;
using EtcdProbeExporter.Tests.Verdicts;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests;

/// <summary>
/// Runs fixed scenarios from evaluation to rendering and compares each output format byte for byte with the files in <c>Snapshots</c>. A
/// refactoring must not change these files. Set UPDATE_REFERENCE=1 to regenerate them; the diff shows what changes for users.
/// </summary>
public sealed class FixedRoundsTests
{
    private const string Folder = "tests/EtcdProbeExporter.Tests/FixedRounds";

    private static readonly string[] Faults =
        ["log", "apply", "defrag", "database", "disk", "backend", "process", "watch", "reads", "slow", "now and then", "once", "unclear"];

    [Fact]
    public async Task A_member_whose_log_hangs_is_shown_as_in_the_reference()
    {
        var (round, metrics) = Watch("log", until: 40);
        metrics.Refresh();
        var series = (await metrics.Registry.TextAsync()).Split('\n')
            .Where(line => line.Contains("etcd_cluster=", StringComparison.Ordinal))
            .Where(line => !line.Contains("etcd_endpoint=\"m3", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        using var json = new MemoryStream();
        await new StatusDocument([round], r => OpenIncidentDocument.Of(r.Incident)).WriteAsync(json, default);

        ReferenceFile.ShouldBe($"{Folder}/metrics.txt", string.Join('\n', series) + "\n");
        ReferenceFile.ShouldBe($"{Folder}/status.json", Encoding.UTF8.GetString(json.ToArray()) + "\n");
        ReferenceFile.ShouldBe($"{Folder}/check.txt", StatusText.Of(round, colour: false, width: 120));
        ReferenceFile.ShouldBe($"{Folder}/page.html", Page(round));
    }

    [Fact]
    public void Each_fault_is_told_as_in_the_reference()
    {
        var text = new StringBuilder();
        foreach (var fault in Faults)
        {
            var (round, _) = Watch(fault, until: 90);
            text.Append("# ").AppendLine(fault)
                .AppendJoin("", round.Events.Select(happened => $"{happened.At:mm:ss} {happened.Text}\n"))
                .AppendLine(IncidentText.Of(round.Incidents, round.At, null, int.MaxValue));
        }

        ReferenceFile.ShouldBe($"{Folder}/timelines.txt", text.ToString());
    }

    private static string Page(Round round)
    {
        var page = new StatusPage("1", "/metrics").Of([round], null, "")!;
        return page[page.IndexOf("<main", StringComparison.Ordinal)..page.IndexOf("<footer>", StringComparison.Ordinal)];
    }

    /// <summary>Simulates three members. The first one has the fault from second 20 to second 50.</summary>
    private static (Round Round, ProductMetrics Metrics) Watch(string fault, int until)
    {
        SimulatedEndpoint[] members = [new(1, fault, 20, 50), new(2, "", 0, 0), new(3, "", 0, 0)];
        var time = new ManualTime();
        var judge = new RoundJudge(TimeSpan.FromSeconds(4));
        var history = new ClusterHistory("prod", time, _ => { });
        history.Begin(new ProbeConfiguration { Interval = TimeSpan.FromSeconds(1) });
        var metrics = new ProductMetrics(time, ("1", "2"), TestParts.Errors());
        EndpointAddress[] addresses = [.. members.Select(member => member.Snapshot(0).Address)];
        var instruments = new ClusterInstruments(metrics, new ClusterConfiguration { Name = "prod", Endpoints = addresses });
        Array.ForEach(addresses, address => instruments.Happened(address, new ProbeEvent.Opened([ProbeOperation.Put], address)));
        Round? round = null;
        for (var now = 0; now < until; now++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            Array.ForEach(members, member => member.Step(now));
            var probes = Reported.Snapshot([.. members.Select(member => member.Snapshot(now + 0.1))]) with
            {
                TakenAt = Reported.Now.AddSeconds(now),
                Taken = SimulatedEndpoint.Seconds(now + 0.1),
            };
            round = history.After(judge.Judge(probes, probes.Taken));
            instruments.Show(round);
            foreach (var (member, endpoint) in members.Zip(probes.Endpoints))
            {
                instruments.Happened(endpoint.Address, new ProbeEvent.Finished(endpoint.Operation(ProbeOperation.Put)!.Last!.Value));
                if (now % 2 == 0 && round.Endpoint(member.Label)!.Traits.Hangs)
                {
                    member.AskMetrics(now + 0.5);
                }
            }
        }

        return (round!, metrics);
    }
}
