using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Clients that ask for more than the members can do. A member that is slow for another reason does less work than usual, not more.
internal static partial class DegradationCauses
{
    private const int GrowthFactor = 3;

    /// <summary>An idle member uses about 0.02 cores.</summary>
    private const double MinBusyCores = 0.15;

    /// <summary>The minimum is low because a few expensive requests can use a whole core.</summary>
    private const double MinAddedRequestsPerSecond = 1;

    /// <summary>Each exporter polls Status and MemberList a few times per second while it investigates a fault.</summary>
    private const double MinAddedPollsPerSecond = 30;

    private const double MinAddedBytesPerSecond = 1e6;

    /// <summary>The bytes that weigh as much as one request when kinds of traffic are ranked. It is a rough estimate.</summary>
    private const double BytesPerRequest = 20e3;

    public static readonly Cause ClientLoad = new("client_load", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        RequiredEvidence =
            "Requests through the member are slow, and both its CPU usage and one kind of client traffic have at least tripled.",
        PresentTense = "is overloaded by clients",
        PastTense = "was overloaded by clients",
        Specificity = Specificity.Vague,
        IsDegradation = true,
    };

    /// <summary>
    /// Load that grew does not excuse a disk that is slow enough to page. Clients that fail over or retry add load too, so a member is
    /// overloaded only if its own requests are slow, although a leader and a quorum are available.
    /// </summary>
    private static IEnumerable<DegradationEvidence> FindClientLoad(ClusterWindow window)
    {
        if (HasCriticalFsyncs(window) || window.State.View.HasLeader == false)
        {
            return [];
        }

        // Every member applies every write, so members without additional clients can be busy too.
        var busy = window.Members.Where(member => member is { Metrics.RecentActivity: { } now, UsualActivity: { } usual }
            && now.CpuSeconds >= Math.Max(MinBusyCores, GrowthFactor * usual.CpuSeconds)).ToList();
        var overloaded = busy.FindAll(member => member.IsSlow && FindGrowth(member) is not null);
        return
            from suspect in window.SelectSuspects(overloaded, member => FindGrowth(member)!.Value.Weight)
            let finding = CreateFinding(
                ClientLoad,
                suspect,
                busy,
                $"{suspect.Name} is likely overloaded by clients: {DescribeGrowth(suspect)}",
                $"its CPU usage grew from {suspect.UsualActivity!.CpuSeconds:0.00} "
                    + $"to {suspect.Metrics.RecentActivity!.CpuSeconds:0.00} cores")
            select new DegradationEvidence(finding, overloaded.Max(GetQueueDelay)) { NeedsBaseline = true, ShowsImpact = true };
    }

    private static string DescribeGrowth(MemberWindow member) => FindGrowth(member)?.Text ?? "";

    /// <summary>Returns the kind of client traffic that grew most, or null if none has tripled.</summary>
    private static (double Weight, string Text)? FindGrowth(MemberWindow member)
    {
        if (member is not { Metrics.RecentActivity: { } now, UsualActivity: { } usual })
        {
            return null;
        }

        // etcd counts bytes for all methods together. Few requests with large responses are range reads, if those grew at all.
        var sent = HasGrown(usual.SentBytes, now.SentBytes, MinAddedBytesPerSecond) ? now.SentBytes - usual.SentBytes : 0;
        var received = HasGrown(usual.ReceivedBytes, now.ReceivedBytes, MinAddedBytesPerSecond);
        var (weight, index) = Enumerable.Range(0, ClientActivity.Methods.Length)
            .Where(i => HasGrown(usual.Requests[i], now.Requests[i], GetMinAddedRate(ClientActivity.Methods[i])))
            .Select(i => (now.Requests[i] - usual.Requests[i] + (i == ClientActivity.RangeIndex ? sent / BytesPerRequest : 0), i))
            .DefaultIfEmpty((0, -1)).Max();
        string[] changes =
        [
            index < 0 ? "" : $"{ClientActivity.Methods[index]} requests grew from {DisplayFormat.FormatRounded(usual.Requests[index])} to {DisplayFormat.FormatRounded(now.Requests[index])} per second",
            sent == 0 ? "" : DescribeBytes("responses and watch events", usual.SentBytes, now.SentBytes),
            !received ? "" : DescribeBytes("request data", usual.ReceivedBytes, now.ReceivedBytes),
        ];
        return string.Join(", and ", changes.Where(change => change.Length > 0)) is { Length: > 0 } text
            ? (weight + ((sent + (received ? now.ReceivedBytes : 0)) / BytesPerRequest), text)
            : null;

        static double GetMinAddedRate(string method) =>
            method is "Status" or "MemberList" ? MinAddedPollsPerSecond : MinAddedRequestsPerSecond;

        static bool HasGrown(double before, double after, double minimum) => after >= Math.Max(GrowthFactor * before, before + minimum);

        static string DescribeBytes(string subject, double before, double after) =>
            $"{subject} grew from {DisplayFormat.FormatBytes((long)before)} to {DisplayFormat.FormatBytes((long)after)} per second";
    }
}
