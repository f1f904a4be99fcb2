using System.Collections.Concurrent;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Records all probe events and cluster states.</summary>
internal sealed class RecordingObserver
{
    public IEnumerable<EndpointAddress> EndpointsOpened => Events.Where(e => e.Happened is ProbeEvent.Opened).Select(e => e.Endpoint!);

    public ConcurrentQueue<(EndpointAddress? Endpoint, ProbeEvent Happened)> Events { get; } = new();

    public ConcurrentQueue<Round> Rounds { get; } = new();

    public IEnumerable<EndpointAddress> EndpointsClosed => Events.Where(e => e.Happened is ProbeEvent.Closed).Select(e => e.Endpoint!);

    public void Happened(EndpointAddress? endpoint, ProbeEvent happened) => Events.Enqueue((endpoint, happened));

    /// <summary>Records a state and adds its findings. This is the monitor's completion callback.</summary>
    public Round Complete(Round round)
    {
        Rounds.Enqueue(round);
        return Diagnosis.Of(round);
    }
}
