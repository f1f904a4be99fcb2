using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>A probe that runs alongside an endpoint's put, get and status probes. <see cref="OptionalProbes"/> creates them.</summary>
internal interface IOptionalProbe
{
    /// <summary>Adds the probe's background loops. A probe that runs only as part of a put or get attempt adds none.</summary>
    void AddLoops(LoopGroup loops)
    {
    }

    /// <summary>Adds the probe's latest results to a snapshot. It is called every second, on other threads than the loops.</summary>
    void AddResults(OptionalProbeResults results);

    /// <summary>Removes what the probe created in etcd. It is called after all loops have stopped.</summary>
    Task CleanUpAsync() => Task.CompletedTask;
}
