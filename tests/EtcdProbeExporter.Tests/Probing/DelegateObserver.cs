using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Tests.Probing;

/// <summary>Passes each probe event to a delegate.</summary>
internal sealed class DelegateObserver(Action<ProbeEvent> onEvent) : IProbeObserver
{
    public static readonly DelegateObserver None = new(static _ => { });

    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent) => onEvent(probeEvent);
}
