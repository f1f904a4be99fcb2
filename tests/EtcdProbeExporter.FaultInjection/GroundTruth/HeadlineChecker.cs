using System.Text.RegularExpressions;
using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>
/// Checks that no headline contradicts the probes. A headline that says that writes are failing on all endpoints must end once a put that
/// was sent after it appeared has succeeded, unless the cluster probe's put has failed since.
/// </summary>
internal static partial class HeadlineChecker
{
    /// <param name="samples">The samples of one exporter, oldest first.</param>
    public static IReadOnlyList<Misclassification> Check(IEnumerable<HeadlineSample> samples)
    {
        var wrong = new List<Misclassification>();
        TimeSpan? claimedSince = null;
        foreach (var sample in samples)
        {
            if (!ClaimsOutage(sample.Headline))
            {
                claimedSince = null;
                continue;
            }

            claimedSince ??= sample.At;
            if (HasWrittenSince(claimedSince.Value, sample))
            {
                const string Expected = "no outage after a successful put";
                wrong.Add(new Misclassification("cluster", $"'{sample.Headline}'", Expected, sample.At, sample.At));
            }
        }

        return Misclassification.Merge(wrong, TimeSpan.FromSeconds(2));
    }

    /// <summary>Returns whether the text reports an ongoing outage. That for a past one says "Writes failed".</summary>
    public static bool ClaimsOutage(string text) => OngoingOutage().IsMatch(text);

    private static bool HasWrittenSince(TimeSpan since, HeadlineSample sample)
    {
        var failedAt = sample.ClusterPut is { Succeeded: false } failure ? failure.EndedAt : TimeSpan.MinValue;
        return sample.EndpointPuts.Append(sample.ClusterPut)
            .Any(put => put is { Succeeded: true } && put.SentAt > since && put.SentAt > failedAt);
    }

    [GeneratedRegex("[Ww]rites (are failing|have failed|fail) on all endpoints|is not accepting writes")]
    private static partial Regex OngoingOutage();
}
