using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class SeriesSetTests
{
    private static readonly MetricTable<Sample[]> Gauges = new MetricTable<Sample[]>("who")
        .Gauge("g", "Help.", ["n"], samples => samples)
        .States("s", "Help.", ["good", "bad"], samples => samples.Length > 0 ? "bad" : null)
        .Info("i", "Help.", ["first"], samples => samples is [var first, ..] ? first.Labels : null);

    private static readonly MetricTable<Sample> Counts = new MetricTable<Sample>("who")
        .Counter("c_total", "Help.", ["n"], sample => [sample])
        .Total("t_total", "Help.", sample => sample.Value)
        .Histogram("h", "Help.", [1], ["n"], sample => [sample]);

    private readonly FakeTimeProvider _time = new(DateTimeOffset.UnixEpoch);
    private readonly MetricRegistry _registry;

    public SeriesSetTests() => _registry = new MetricRegistry(_time);

    [Fact]
    public async Task Update_removes_series_that_have_no_value()
    {
        var gauges = new SeriesSet<Sample[]>(_registry.GetFamilies(Gauges), "me");
        Sample[][] records =
        [
            [new(1, "a"), new(2, "b"), new(3, "c")], [new(1, "a"), new(4, "d"), new(3, "c")], [new(3, "c"), new(1, "a")],
            [new(null, "a"), new(3, "c")], [],
        ];

        foreach (var record in records)
        {
            gauges.Update(record);

            (await _registry.GetSeriesAsync()).Where(s => s.Key[0] == 'g').Should().BeEquivalentTo(
                record.Where(s => s.Value is not null)
                    .Select(s => KeyValuePair.Create($"g{{n={s.Labels[0]},who=me}}", s.Value!.Value)));
        }

        (await _registry.GetSeriesAsync()).Should().BeEmpty("the last update has no samples, state or info labels");
    }

    [Fact]
    public async Task Failed_update_leaves_no_stale_series_after_the_next_update()
    {
        var gauges = new SeriesSet<Sample[]>(_registry.GetFamilies(Gauges), "me");
        gauges.Invoking(s => s.Update([new(1, "a"), new(1)])).Should().Throw<ArgumentException>("a label is missing");

        gauges.Update([new(2, "b")]);

        (await _registry.GetSeriesAsync()).Should().BeEquivalentTo(new Dictionary<string, double>
        {
            ["g{n=b,who=me}"] = 2,
            ["s{state=bad,who=me}"] = 1,
            ["s{state=good,who=me}"] = 0,
            ["i{first=b,who=me}"] = 1,
        });
    }

    [Fact]
    public async Task Counters_accumulate_totals_are_set_and_empty_histograms_are_exported()
    {
        var counters = new SeriesSet<Sample>(_registry.GetFamilies(Counts), "me");

        counters.Record(new Sample(null, "a"));
        (await _registry.GetSeriesAsync()).Should().Contain("h{n=a,who=me}", 0);

        counters.Record(new Sample(2, "a"));
        counters.Record(new Sample(3, "a"));
        (await _registry.GetSeriesAsync()).Should().BeEquivalentTo(
            new Dictionary<string, double> { ["c_total{n=a,who=me}"] = 5, ["t_total{who=me}"] = 3, ["h{n=a,who=me}"] = 2 });
    }

    [Fact]
    public async Task Removed_series_disappear_and_restart_at_zero_when_recreated()
    {
        var families = _registry.GetFamilies(Counts);
        var (removed, kept) = (new SeriesSet<Sample>(families, "me"), new SeriesSet<Sample>(families, "you"));
        removed.Record(new Sample(2, "a"));
        kept.Record(new Sample(2, "a"));

        removed.Remove();
        (await _registry.GetSeriesAsync()).Keys.Should().HaveCount(3).And.OnlyContain(series => series.Contains("who=you"));

        _time.Advance(TimeSpan.FromHours(1));
        new SeriesSet<Sample>(families, "me").Record(new Sample(0, "a"));
        (await _registry.GetSeriesAsync()).Should().Contain("c_total{n=a,who=me}", 0);
        families.All[0].Family.Series.Select(series => (series.Labels[0], series.StartedAt!.ToDateTimeOffset())).Should()
            .BeEquivalentTo([("me", _time.GetUtcNow()), ("you", DateTimeOffset.UnixEpoch)]);
    }
}
