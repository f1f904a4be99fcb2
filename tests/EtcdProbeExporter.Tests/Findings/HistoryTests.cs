using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Views;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the history of clusters that are added to or removed from the configuration.</summary>
public sealed class HistoryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("etcd-probe-history-").FullName;
    private readonly ManualTime _time = new();

    [Fact]
    public async Task The_past_belongs_to_the_first_configuration_only()
    {
        await RunAsync(history => Watch(history, "a", Reported.HungLeader()), "a");

        await RunAsync(
            history =>
            {
                Watch(history, "a", Reported.HungLeader());
                history.Incidents("a").Should().ContainSingle("the incident continues").Which.Timeline.Should()
                    .Contain(e => e.Text.StartsWith("no data since ", StringComparison.Ordinal));

                history.Keep([]);
                history.Begin(Cluster("a"));
                history.Begin(Cluster("b"));
                history.Keep(["a", "b"]);
                history.Incidents().Should().BeEmpty("cluster a was removed and then added as a new cluster");
                Watch(history, "b", Reported.HungLeader());
                history.Events("b").Should().NotContain(e => e.Text.StartsWith("no data since ", StringComparison.Ordinal));
            },
            "a");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_incident_of_a_cluster_that_is_removed_ends(bool byReload)
    {
        await RunAsync(
            history =>
            {
                Watch(history, "a", Reported.HungLeader());
                history.Keep(byReload ? [] : ["a"]);
            },
            "a");
        await RunAsync(_ => { }, "b");

        var journal = Open();
        var incident = journal.TakePast()!.Incidents.Should().ContainSingle().Subject;
        await journal.DisposeAsync();

        (incident.Cluster, incident.EndedBy).Should().Be(("a", "the cluster was removed from the configuration"));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Simulates one run of the exporter, from startup to shutdown.</summary>
    private async Task RunAsync(Action<History> happen, params string[] clusters)
    {
        await using var journal = Open();
        var history = new History(_time, journal);
        foreach (var cluster in clusters)
        {
            history.Begin(Cluster(cluster));
        }

        history.Keep(clusters);
        happen(history);
        history.Stop();
        // A journal waits only briefly when it is disposed.
        await Condition.EventuallyAsync(() => journal.Pending == 0, "all lines are written");
    }

    private Journal Open()
    {
        var (journal, objection) = Journal.Open(
            new JournalConfiguration { File = Path.Combine(_folder, "journal") },
            new InternalErrors(_time, NullLogger.Instance),
            TimeProvider.System,
            NullLogger.Instance);
        objection.Should().BeNull();
        return journal!;
    }

    private void Watch(History history, string cluster, Round report)
    {
        for (var i = 0; i < 3; i++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            history.Begin(Cluster(cluster)).After(
                report with { Probes = report.Probes with { Name = cluster, TakenAt = _time.GetUtcNow() } });
        }
    }

    private static ClusterConfiguration Cluster(string name) => new() { Name = name, Endpoints = [] };
}
