using System.Text;
using BenchmarkDotNet.Attributes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>Measures a scrape of 100 idle endpoints, without network I/O.</summary>
[MemoryDiagnoser]
public class ScrapeBenchmarks : IDisposable
{
    private const int EndpointCount = 100;

    private readonly MemoryStream _text = new();
    private readonly MemoryStream _messages = new();
    private readonly MetricRegistry _registry;
    private readonly ProtobufWriter _protobuf;

    public ScrapeBenchmarks()
    {
        var errors = new InternalErrorReporter(TimeProvider.System, NullLogger.Instance);
        var metrics = new MetricsCollector(
            TimeProvider.System, ("1", "2"), errors, throttling: new(TimeProvider.System, static () => null), FeatureMetrics.Definitions);
        var instruments = new ClusterInstruments(
            metrics,
            new ClusterConfiguration { Name = "production", Endpoints = [] });
        for (var i = 0; i < EndpointCount; i++)
        {
            var address = new EndpointAddress("http", $"10.90.4.{i}", 2379);
            instruments.OnProbeEvent(address, new ProbeEvent.ProbingStarted(EndpointProber.GetOperations(new()), address));
        }

        _registry = metrics.Registry;
        _protobuf = new ProtobufWriter(_registry, includeClassicBuckets: true);
    }

    /// <summary>
    /// The number of samples in the text format. It is a parameter so that the results show it next to the time, which gives the cost per
    /// series.
    /// </summary>
    [ParamsSource(nameof(SeriesCounts))]
    public int Series { get; set; }

    public IEnumerable<int> SeriesCounts
    {
        get
        {
            Text().GetAwaiter().GetResult(); // Writes to a MemoryStream complete synchronously.
            return [Encoding.UTF8.GetString(_text.ToArray()).Split('\n').Count(l => l.Length > 0 && l[0] != '#')];
        }
    }

    public void Dispose()
    {
        _text.Dispose();
        _messages.Dispose();
        GC.SuppressFinalize(this);
    }

    [Benchmark]
    public Task Text()
    {
        _text.SetLength(0);
        return _registry.Inner.CollectAndExportAsTextAsync(_text);
    }

    [Benchmark]
    public long Protobuf()
    {
        _messages.SetLength(0);
        _protobuf.Write(_messages);
        return _messages.Length;
    }
}
