using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;

namespace EtcdProbeExporter.Tests.Diagnostics.Causes;

/// <summary>docs/causes.md is generated from the cause definitions. Run with UPDATE_REFERENCE=1 to regenerate it.</summary>
public sealed class CauseReferenceTests
{
    [Fact]
    public void Cause_reference_is_up_to_date()
    {
        var path = Path.Combine(Repository.Root, "docs/causes.md");
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(path, GenerateReference());
        }

        File.ReadAllText(path).Should().Be(GenerateReference(), "UPDATE_REFERENCE=1 regenerates it");
    }

    private static string GenerateReference()
    {
        var causes = EndpointCauses.All.DistinctBy(cause => cause.Name).OrderBy(cause => cause.Name, StringComparer.Ordinal)
            .ToLookup(cause => cause.RequiredEvidence.Length > 0);
        var determined = causes[true].Select(cause => $"| `{cause.Name}` | {cause.RequiredEvidence} | {FormatAction(cause)} |");
        var observed = causes[false].Select(cause => $"| `{cause.Name}` | The endpoint {cause.PresentTense}. |");
        return $"""
            # Cause reference

            This page lists the values of the `cause` label of `etcd_probe_endpoint_cause_info`. Findings about a whole cluster, such as a
            lost quorum or an expiring certificate, are direct measurements and are not listed.

            It is generated from `src/EtcdProbeExporter/Diagnostics/Causes` by `UPDATE_REFERENCE=1 dotnet test --filter CauseReference`.

            ## Causes with evidence

            The last column shows `first_step.verb` and `first_step.what` in the JSON API. Stop, restart and replace have
            [further conditions](operating.md#first-steps).

            | Cause | Required evidence | First step |
            |---|---|---|
            {string.Join('\n', determined)}

            ## Cause not determined

            These values name only an observation. The first step is read-only (`look`).

            | Value | Observation |
            |---|---|
            {string.Join('\n', observed)}

            """;
    }

    private static string FormatAction(Cause cause) =>
        $"`{cause.Action.Label()}`{(cause.Target == RemediationTarget.Nothing ? "" : $" `{cause.Target.Label()}`")}";
}
