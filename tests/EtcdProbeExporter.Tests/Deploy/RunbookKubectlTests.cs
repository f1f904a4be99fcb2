using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>A member that is down can cut off its node's kubelet, so kubectl may not reach the etcd pod when a runbook needs it.</summary>
public sealed class RunbookKubectlTests
{
    [Fact]
    public void Runbooks_do_not_reach_the_etcd_pod_through_kubectl()
    {
        var commands = Directory.GetFiles(Path.Combine(Repository.Root, "rules/runbooks"), "*.md")
            .SelectMany(file => Regex.Matches(File.ReadAllText(file), @"kubectl [^`\n]*"))
            .Select(m => m.Value).ToList();

        commands.Should().NotBeEmpty().And.NotContain(c => Regex.IsMatch(c, @"\b(logs|exec) etcd-\$NODE"));
    }
}
