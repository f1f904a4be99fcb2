using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Incidents.Journal;

/// <summary>Identifies one of the exporters that may share a journal file. The identity is the same after a restart.</summary>
/// <param name="Port">The listen port, which distinguishes exporters on one host. Unlike a pod's address, it is stable.</param>
/// <param name="Shard">The shard, which distinguishes containers that listen on the same port.</param>
internal sealed record JournalWriter(int Port, ShardConfiguration Shard)
{
    /// <summary>The value of <see cref="JournalLine.Writer"/>.</summary>
    public string Id { get; } = $"{Port}/{Shard.Ordinal}";

    public static JournalWriter FromConfiguration(ExporterConfiguration configuration) =>
        new(configuration.Web.ListenAddresses[0].Port, configuration.Shard);

    public bool Owns(JournalLine line) => line.Writer == Id;
}
