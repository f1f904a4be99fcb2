using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class SubjectSeriesTests
{
    private static readonly MetricTable<Sample[]> Gauges = new MetricTable<Sample[]>("who")
        .Gauge("g", "Help.", ["n"], samples => samples)
        .States("s", "Help.", "state", ["good", "bad"], samples => samples.Length > 0 ? "bad" : null)
        .Info("i", "Help.", ["first"], samples => samples is [var first, ..] ? first.Labels : null);

    private static readonly MetricTable<Sample> Counts = new MetricTable<Sample>("who")
        .Counter("c_total", "Help.", ["n"], sample => [sample])
        .Total("t_total", "Help.", sample => sample.Value)
        .Histogram("h", "Help.", [1], ["n"], sample => [sample]);

    private readonly FixedTime _time = new(DateTimeOffset.UnixEpoch);
    private readonly MetricRegistry _registry;

    public SubjectSeriesTests() => _registry = new MetricRegistry(_time);

    [Fact]
    public async Task What_a_record_does_not_mention_is_gone()
    {
        var shown = new SubjectSeries<Sample[]>(_registry.Add(Gauges), "me");
        Sample[][] records =
        [
            [new(1, "a"), new(2, "b"), new(3, "c")], [new(1, "a"), new(4, "d"), new(3, "c")], [new(3, "c"), new(1, "a")],
            [new(null, "a"), new(3, "c")], [],
        ];

        foreach (var record in records)
        {
            shown.Show(record);

            (await _registry.SeriesAsync()).Where(s => s.Key[0] == 'g').Should().BeEquivalentTo(
                record.Where(s => s.Value is not null)
                    .Select(s => KeyValuePair.Create($"g{{n={s.Labels[0]},who=me}}", s.Value!.Value)));
        }

        (await _registry.SeriesAsync()).Should().BeEmpty("the last update has no samples, state or info labels");
    }

    [Fact]
    public async Task A_record_that_cannot_be_read_to_its_end_leaves_nothing_behind()
    {
        var shown = new SubjectSeries<Sample[]>(_registry.Add(Gauges), "me");
        shown.Invoking(s => s.Show([new(1, "a"), new(1)])).Should().Throw<ArgumentException>("a label is missing");

        shown.Show([new(2, "b")]);

        (await _registry.SeriesAsync()).Should().BeEquivalentTo(new Dictionary<string, double>
        {
            ["g{n=b,who=me}"] = 2,
            ["s{state=bad,who=me}"] = 1,
            ["s{state=good,who=me}"] = 0,
            ["i{first=b,who=me}"] = 1,
        });
    }

    [Fact]
    public async Task Counters_add_up_totals_are_what_they_are_and_an_empty_histogram_exists()
    {
        var counted = new SubjectSeries<Sample>(_registry.Add(Counts), "me");

        counted.Count(new Sample(null, "a"));
        (await _registry.SeriesAsync()).Should().Contain("h{n=a,who=me}", 0);

        counted.Count(new Sample(2, "a"));
        counted.Count(new Sample(3, "a"));
        (await _registry.SeriesAsync()).Should().BeEquivalentTo(
            new Dictionary<string, double> { ["c_total{n=a,who=me}"] = 5, ["t_total{who=me}"] = 3, ["h{n=a,who=me}"] = 2 });
    }

    [Fact]
    public async Task Series_go_with_what_they_are_about_and_begin_anew_at_zero()
    {
        var families = _registry.Add(Counts);
        var (goes, stays) = (new SubjectSeries<Sample>(families, "me"), new SubjectSeries<Sample>(families, "you"));
        goes.Count(new Sample(2, "a"));
        stays.Count(new Sample(2, "a"));

        goes.Remove();
        (await _registry.SeriesAsync()).Keys.Should().HaveCount(3).And.OnlyContain(series => series.Contains("who=you"));

        _time.Now += TimeSpan.FromHours(1);
        new SubjectSeries<Sample>(families, "me").Count(new Sample(0, "a"));
        (await _registry.SeriesAsync()).Should().Contain("c_total{n=a,who=me}", 0);
        families.All[0].Family.Series.Select(series => (series.Labels[0], series.Began!.ToDateTimeOffset())).Should()
            .BeEquivalentTo([("me", _time.Now), ("you", DateTimeOffset.UnixEpoch)]);
    }
}
