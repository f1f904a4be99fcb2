using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>When the exporter runs as a sidecar, the etcd pod has two containers, so kubectl commands must specify one.</summary>
public sealed class RunbookKubectlTests
{
    [Fact]
    public void Runbook_commands_for_the_etcd_pod_specify_the_container()
    {
        var commands = Directory.GetFiles(Path.Combine(Repository.Root, "rules/runbooks"), "*.md")
            .SelectMany(file => Regex.Matches(File.ReadAllText(file), @"kubectl [^`\n]*\b(?:logs|exec) etcd-\$NODE[^`\n]*"))
            .Select(m => m.Value).ToList();

        commands.Should().NotBeEmpty().And.OnlyContain(c => Regex.IsMatch(c, @"etcd-\$NODE -c (etcd|etcd-probe-exporter)\b"));
    }
}
