using System.Text.RegularExpressions;
using EtcdProbeExporter.Tests.Rules;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks that the files, flags and paths referenced by the deployment files and their documentation exist.</summary>
public sealed class DeployTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "deploy");

    [Fact]
    public void The_Dockerfile_copies_what_is_there_and_starts_what_is_built()
    {
        var dockerfile = File.ReadAllText(Path.Combine(Repository.Root, "Dockerfile"));
        var copied = Regex.Matches(dockerfile, @"^COPY (?!--from)(.+) \S+$", RegexOptions.Multiline)
            .SelectMany(m => m.Groups[1].Value.Split(' ')).ToList();

        copied.Should()
            .NotBeEmpty().And.OnlyContain(
                f => File.Exists(Path.Combine(Repository.Root, f)) || Directory.Exists(Path.Combine(Repository.Root, f)));
        dockerfile.Should()
            .Contain("ENTRYPOINT [\"/app/etcd-probe-exporter\"]").And.Contain("CMD [\"/app/etcd-probe-exporter\", \"healthcheck\"]");
        dockerfile.Should().Contain("USER $APP_UID");
        dockerfile.IndexOf("dotnet restore", StringComparison.Ordinal).Should()
            .BeLessThan(dockerfile.IndexOf("COPY src src", StringComparison.Ordinal));
    }

    [Fact]
    public void Every_manifest_is_yaml()
    {
        var files = Directory.GetFiles(Folder, "*.y*ml", SearchOption.AllDirectories)
            .Where(f => !f.Contains("/templates/", StringComparison.Ordinal)).ToList(); // Helm templates are not YAML until rendered.

        files.Should().HaveCountGreaterThan(5);
        files.Should().AllSatisfy(f => Load(f).Documents.Should().NotBeEmpty(f));
    }

    /// <summary>A user who follows the documentation must end up with the image that the manifests reference.</summary>
    [Fact]
    public void The_image_that_is_built_for_Kubernetes_is_the_one_that_runs_there()
    {
        string[] files =
            ["docs/kubernetes.md", "deploy/kubernetes/common/kustomization.yaml", "deploy/kubernetes/sidecar/patches/etcd+strategic.yaml"];
        var version = Regex.Match(Read("Directory.Build.props"), "<VersionPrefix>(.+)</").Groups[1].Value;

        var tags = files.Select(
            file => Regex.Matches(Read(file), @"(?:etcd-probe-exporter:|newTag: )(\d\S*)").Select(m => m.Groups[1].Value));

        tags.Should().AllSatisfy(found => found.Should().NotBeEmpty().And.OnlyContain(tag => tag == version));

        static string Read(string file) => File.ReadAllText(Path.Combine(Repository.Root, file));
    }

    [Fact]
    public void The_page_about_Kubernetes_names_files_that_exist() =>
        Regex.Matches(File.ReadAllText(Path.Combine(Repository.Root, "docs/kubernetes.md")), @"deploy/kubernetes[\w/.+-]*")
            .Select(m => Path.Combine(Repository.Root, m.Value)).Should().NotBeEmpty()
            .And.OnlyContain(path => File.Exists(path) || Directory.Exists(path));

    /// <summary>
    /// The etcd mixin, and any project that bundles it, treats every job whose name contains "etcd" as etcd itself
    /// (contrib/mixin/config.libsonnet).
    /// </summary>
    [Theory]
    [InlineData("README.md")]
    [InlineData("docs/prometheus.md")]
    [InlineData("deploy/prometheus/prometheus.yml")]
    [InlineData("deploy/kubernetes/operator/servicemonitor.yaml")]
    [InlineData("deploy/kubernetes/operator/scrapeconfig.yaml")]
    [InlineData("eng/demo.sh")]
    public void No_job_is_taken_for_etcd_by_the_rules_of_others(string file)
    {
        var jobs = Regex.Matches(
            File.ReadAllText(Path.Combine(Repository.Root, file)), @"job_name: (\S+)|targetLabel: job, replacement: (\S+)")
            .Select(m => m.Groups[1].Value + m.Groups[2].Value).ToList();

        jobs.Should().NotBeEmpty().And.NotContain(j => Regex.IsMatch(j, "^.*etcd.*$"));
    }

    /// <summary>Following the README must not leave untracked files in the clone.</summary>
    [Fact]
    public void What_the_pages_have_people_make_in_their_clone_is_ignored_by_git()
    {
        var ignored = File.ReadAllLines(Path.Combine(Repository.Root, ".gitignore"));
        var made = new[] { "README.md", "docs/install.md" }.Select(page => File.ReadAllText(Path.Combine(Repository.Root, page)))
            .SelectMany(page => Regex.Matches(page, @"(?:dotnet p(?:ublish|ack) .*-o|eng/p(?:ackage|ublish)\.sh) ([a-z]\w*)"))
            .Select(m => $"/{m.Groups[1].Value}/").Distinct().ToList();

        made.Should().HaveCount(2).And.BeSubsetOf(ignored);
    }

    [Fact]
    public void Compose_mounts_files_that_exist()
    {
        var folder = Path.Combine(Folder, "compose");
        var mounts = Regex.Matches(File.ReadAllText(Path.Combine(folder, "compose.yaml")), @"(\.\./[\w./-]+):/")
            .Select(m => Path.GetFullPath(m.Groups[1].Value, folder)).ToList();

        mounts.Should().HaveCount(5).And.OnlyContain(m => File.Exists(m) || Directory.Exists(m));
    }

    [Fact]
    public void The_page_about_alerting_says_when_each_alert_pages()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs/alerting.md"));
        var table = page.Split("## What pages")[1].Split("\n## ")[0];

        Regex.Matches(table, @"\bEtcd\w+").Select(m => m.Value).Except(["EtcdProbeWatchdog"]).Should()
            .BeEquivalentTo(RuleFiles.Alerts.Where(a => a.Labels["severity"] == "critical").Select(a => a.Alert).Distinct());
    }

    private static YamlStream Load(string file)
    {
        var yaml = new YamlStream();
        using var reader = new StreamReader(file);
        yaml.Load(reader);
        return yaml;
    }
}
