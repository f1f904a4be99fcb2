using System.Collections.Immutable;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Load;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// Makes a disk the cause of an incident if one of its fsyncs covers most of the outage. etcd measures an fsync when it returns, so that
/// evidence arrives after the faults that it explains. This immutable record collects it during one incident.
/// </summary>
internal sealed record StallAttribution
{
    /// <summary>Members start their fsyncs at different moments, so one may measure only this share of a common stall.</summary>
    private const double SimilarLengthRatio = 0.25;

    public static readonly StallAttribution None = new();

    /// <summary>A shorter fsync makes no probe time out at the default settings, so it explains no outage.</summary>
    private static readonly TimeSpan MinLength = TimeSpan.FromSeconds(4);

    /// <summary>The longest fsync of each member, by endpoint.</summary>
    private ImmutableDictionary<string, Stall> Stalls { get; init; } = ImmutableDictionary<string, Stall>.Empty;

    public StallAttribution Add(ClusterState state, Incident incident)
    {
        var longer =
            from member in state.Members
            let fsync = member.Probes.Metrics?.LongestFsync
            where fsync is not null && !(Stalls.GetValueOrDefault(member.Label)?.Length >= fsync.Length)
            let endedAt = state.TakenAt - (state.Probes.TakenAt - fsync.SampledAt)
            where endedAt > incident.Began
            let name = DisplayFormat.GetUniqueMemberName(member.Probes, state.View)
            select KeyValuePair.Create(member.Label, new Stall(member.Label, name, fsync.Length, endedAt));
        return this with { Stalls = Stalls.SetItems(longer) };
    }

    /// <summary>Returns the incident with a fault for the stalled disks for as long as they explain it.</summary>
    public Incident Apply(Incident incident, ClusterState state)
    {
        if (Stalls.IsEmpty)
        {
            return incident;
        }

        var others = incident.Faults.Where(fault => fault.Definition != SlowDiskSearch.StalledFsync).ToList();
        var stalls = FindExplainingStalls(incident);
        if (stalls.Count > 0 && !IsAlreadyNamed(stalls, others))
        {
            return incident with { Faults = IncidentCause.Mark([CreateFault(stalls, incident, state), .. others]) };
        }

        return others.Count == incident.Faults.Count ? incident : incident with { Faults = IncidentCause.Mark(others) };
    }

    /// <summary>
    /// Returns the stall that covers most of the outage, or of the incident if it had no outage, and the similar ones that overlap it.
    /// </summary>
    private List<Stall> FindExplainingStalls(Incident incident)
    {
        var cost = incident.Cost;
        var outageSeconds = cost.Endpoints.Select(endpoint => endpoint.NotWritableSeconds).Append(cost.NotWritableSeconds ?? 0).Max();
        var affectedSeconds = outageSeconds > 0 ? outageSeconds : incident.DurationSeconds;
        var candidates = Stalls.Values.Where(stall => !WasPaused(stall, incident)).ToList();
        var longest = candidates.MaxBy(stall => stall.Length);
        if (longest is null || longest.Length < MinLength || 2 * longest.Length.TotalSeconds <= affectedSeconds)
        {
            return [];
        }

        var overlapping = candidates
            .Where(stall => stall.Length >= SimilarLengthRatio * longest.Length)
            .Where(stall => (stall.EndedAt - longest.EndedAt).Duration() < longest.Length);
        return [.. overlapping.OrderBy(stall => stall.Name, StringComparer.Ordinal)];
    }

    /// <summary>
    /// Whether the diagnosis found that the disks keep being very slow, or found the one disk while it hung. The latter is not enough if
    /// the quorum seemed lost too, because only the completed fsync shows that the disk caused that.
    /// </summary>
    private static bool IsAlreadyNamed(List<Stall> stalls, List<Fault> faults)
    {
        var cause = IncidentCause.Select(faults);
        if (cause.Cause == SlowDiskSearch.SlowFsyncs.Name)
        {
            return cause.IsCritical;
        }

        var isSameDisk = cause.Cause == StalledDiskCauses.DiskStalled.Name && stalls is [var only] && only.Endpoint == cause.Endpoint;
        return isSameDisk && !faults.Exists(fault => fault.Alert == AlertCatalog.QuorumLost.Name);
    }

    /// <summary>
    /// A process that pauses during an fsync measures the pause. Unlike a member that waits for its disk, it stops responding. Only a
    /// short pause can end before a probe shows that.
    /// </summary>
    private static bool WasPaused(Stall stall, Incident incident)
    {
        var wasUnresponsive = incident.Timeline.Any(entry =>
            entry.Endpoint == stall.Endpoint && EnumLabels.Find<EndpointState>(entry.After) == EndpointState.Unresponsive);
        var lackedCpu = incident.Faults.Any(f => f.Endpoint == stall.Endpoint && f.Definition == CpuSearch.CpuStarvation);
        return wasUnresponsive || (lackedCpu && stall.Length < LatencyLimits.LeaseEndingFsync);
    }

    private static Fault CreateFault(List<Stall> stalls, Incident incident, ClusterState state)
    {
        var longest = stalls.MaxBy(stall => stall.Length)!;
        var seconds = Math.Round(longest.Length.TotalSeconds, 3);
        var startedAt = longest.EndedAt - longest.Length;
        return new Fault
        {
            Alert = SlowDiskSearch.StalledFsync.Alert.Name,
            Endpoint = stalls[0].Endpoint,
            Member = stalls[0].Member,
            Level = Severity.Critical.Label(),
            State = null,
            Stall = null,
            Cause = SlowDiskSearch.StalledFsync.Name,
            Text = Describe(stalls, longest.Length, state),
            Since = startedAt > incident.Began ? startedAt : incident.Began,
            Until = incident.Faults.Max(fault => fault.Until) is { } cleared && cleared < longest.EndedAt ? cleared : longest.EndedAt,
            Seconds = seconds,
        };
    }

    private static string Describe(List<Stall> stalls, TimeSpan length, ClusterState state)
    {
        const string Caveat = "A pause of the whole process or VM can look the same";
        var duration = DisplayFormat.FormatDuration(length);
        if (stalls is [var only])
        {
            return $"The disk of {only.Name} stalled: one WAL fsync took about {duration}. {Caveat}";
        }

        var names = stalls.Count == state.View.MemberList?.Count ? "all members" : DisplayFormat.JoinNames([.. stalls.Select(s => s.Name)]);
        return $"The disks of {names} stalled for about {duration}, so they likely share storage. {Caveat}";
    }

    /// <param name="Member">The name of the member, or empty if it is unknown or not unique.</param>
    private sealed record Stall(string Endpoint, string Member, TimeSpan Length, DateTimeOffset EndedAt)
    {
        public string Name => Member.Length > 0 ? Member : Endpoint;
    }
}
