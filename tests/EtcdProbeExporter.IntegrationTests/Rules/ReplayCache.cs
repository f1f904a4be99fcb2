using System.Collections.Concurrent;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Keeps the alerts of each replay, which takes seconds of CPU time and which several tests compare with.</summary>
public sealed class ReplayCache
{
    private readonly ConcurrentDictionary<(string, TimeSpan, string), Task<IReadOnlyList<FiredAlert>>> _replays = new();

    internal Task<IReadOnlyList<FiredAlert>> GetOrAdd(
        (string Scenario, TimeSpan History, string Deployment) key, Func<Task<IReadOnlyList<FiredAlert>>> replayAsync) =>
        _replays.GetOrAdd(key, _ => replayAsync());
}
