using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Generator;

/// <summary>Generates the runbook page from which an operator pastes <c>etcd-functions.sh</c> on a node that lacks the file.</summary>
internal static class ShellFunctionsPage
{
    public static string Generate() => $"""
        # Shell functions

        On a node without [the installed file](Platforms.md#prepare-the-nodes), paste this copy into Bash.
        ```
        {ShippedFiles.ReadResource("rules/etcd-functions.sh").TrimEnd()}
        ```

        """;
}
