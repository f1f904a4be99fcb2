using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Latency;

/// <summary>Reports the slow requests that etcd counts. Short stalls fall between the probes, so this may be their only sign.</summary>
internal static class SlowRequestFinding
{
    /// <summary>Returns a notice whose age is that of the earliest rise, or null if no member has a lasting one.</summary>
    public static Finding? Evaluate(ClusterState state)
    {
        if (!state.Members.Any(static member => member.Probes.Metrics?.SlowRequestTrend.Rise is { IsLasting: true }))
        {
            return null;
        }

        var rises = (
            from member in state.Members
            let rise = member.Probes.Metrics?.SlowRequestTrend.Rise
            where rise is { IsLasting: true }
            let rate = member.Probes.Metrics!.SlowRequestsPerMinute
            let name = DisplayFormat.GetShortName(member.Probes, state.View)
            orderby rate descending
            select (rise.Since, Text: $"{rate:0} per minute on {name} (usual: {rise.UsualPerMinute:0.#})")).ToList();
        var rates = DisplayFormat.JoinFirst([.. rises.Select(rise => rise.Text)]);
        var text = $"slow requests (\"apply request took too long\") keep occurring: {rates}";
        return Finding.CreateNote(AlertCatalog.ProbeSlowWrites, null, text) with
        {
            NoticeAdvice = "No alert fires for this, but clients may notice the delays. Start with what changed.",
            Symptom = SymptomKind.Slowness,
            Age = state.Probes.TakenAt - rises.Min(rise => rise.Since),
        };
    }
}
