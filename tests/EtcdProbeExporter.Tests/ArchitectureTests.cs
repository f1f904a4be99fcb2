using System.Reflection;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests;

/// <summary>Data flows one way: which folder may use which others.</summary>
public sealed partial class ArchitectureTests
{
    /// <summary>From the ground up: each may use those before it, and none behind it.</summary>
    private static readonly string[] Rooms =
        ["Common", "Settings", "Etcd", "Probes", "Verdicts", "Rules", "Findings", "Metrics", "Views", "Web", "Commands", "Host"];

    private static readonly string Source = Path.Combine(Repository.Root, "src/EtcdProbeExporter");

    [Fact]
    public void Twelve_folders_and_each_uses_only_those_before_it()
    {
        Directory.GetDirectories(Source).Select(Path.GetFileName).Where(folder => folder is not ("bin" or "obj" or "Properties"))
            .Should().BeEquivalentTo(Rooms);

        var uses = Rooms.SelectMany((room, i) =>
            UsedBy(room).Select(used => (Room: i, Uses: Array.IndexOf(Rooms, used.Split('.')[0])))).ToList();

        uses.Should().HaveCountGreaterThan(50, "the search must find the usings that there are");
        uses.Where(u => u.Uses > u.Room).Select(u => $"{Rooms[u.Room]} uses {Rooms[u.Uses]}").Should().BeEmpty();
    }

    [Fact]
    public void The_connection_knows_no_etcd_and_the_verdicts_on_endpoints_need_none_on_consensus()
    {
        UsedBy("Etcd/Connection").Distinct().Should().BeSubsetOf(["Common", "Etcd.Connection"]);
        UsedBy("Verdicts").Should().Contain("Probes").And.NotContain("Verdicts.Consensus");
    }

    /// <summary>What needs more is more than one thing, or has no name for what it is given.</summary>
    [Fact]
    public void No_constructor_takes_more_than_five_parameters()
    {
        var own = typeof(InternalErrorReporter).Assembly.GetTypes()
            .Where(
                t =>
                t.Namespace?.StartsWith("EtcdProbeExporter", StringComparison.Ordinal) == true
                && !t.Namespace.EndsWith("Protos", StringComparison.Ordinal))
            .Where(t => !t.Name.Contains('<', StringComparison.Ordinal)) // what the compiler makes of lambdas and iterators
            .ToList();

        own.Should().HaveCountGreaterThan(200);
        own.SelectMany(t => t.GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(c => c.GetParameters().Length > 5)
            .Select(c => $"{c.DeclaringType!.Name} {c.GetParameters().Length}")
            .Should().BeEmpty();
    }

    [Fact]
    public void Every_file_that_the_documents_name_is_there()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "src/EtcdProbeExporter"), "*.cs", SearchOption.AllDirectories)
            .Concat(Directory.GetFiles(Path.Combine(Repository.Root, "tests"), "*.cs", SearchOption.AllDirectories)).ToList();
        var named = new[] { "docs/architecture.md", "docs/testing.md", "CONTRIBUTING.md" }
            .SelectMany(document =>
                NamedFile().Matches(File.ReadAllText(Path.Combine(Repository.Root, document))).Select(m => m.Groups[1].Value)).ToList();

        named.Should().HaveCountGreaterThan(30);
        named.Where(name => !files.Exists(file => file.EndsWith("/" + name, StringComparison.Ordinal))).Should().BeEmpty();
    }

    /// <summary>A row that names a type has the file with its declaration; what stands in no row may be declared anywhere.</summary>
    [Fact]
    public void Every_type_that_the_walks_name_is_declared_in_a_file_of_its_row()
    {
        var source = Path.Combine(Repository.Root, "src/EtcdProbeExporter");
        var files = Directory.GetFiles(source, "*.cs", SearchOption.AllDirectories)
            .Where(file => !file.Contains("/obj/", StringComparison.Ordinal))
            .ToDictionary(file => Path.GetRelativePath(source, file), File.ReadAllText);
        var missing = new List<string>();
        var named = 0;
        foreach (var row in Row().Split(File.ReadAllText(Path.Combine(Repository.Root, "docs/architecture.md"))))
        {
            var near = IsRow().IsMatch(row) ? NamedFile().Matches(row).Select(m => m.Groups[1].Value) : files.Keys;
            var texts = near.Select(file => files.GetValueOrDefault(file, "")).ToList();
            foreach (var (type, member) in NamedType().Matches(row).Select(m => (m.Groups[1].Value, m.Groups[2].Value)).Where(
                named => !Rooms.Contains(named.Item1)))
            {
                named++;
                var declaration = new Regex($@"\b(class|record|struct|interface|enum) {type}\b");
                if (!texts.Exists(text => declaration.IsMatch(text) && text.Contains(member, StringComparison.Ordinal)))
                {
                    missing.Add($"{type} {member}");
                }
            }
        }

        named.Should().BePositive();
        missing.Should().BeEmpty();
    }

    /// <summary>
    /// What the lists in eng/banned forbid everywhere else, by the file and for the reason that stands there.
    /// </summary>
    [Fact]
    public void Only_these_files_touch_files_process_clock_and_sockets()
    {
        var source = Path.Combine(Repository.Root, "src/EtcdProbeExporter");
        var byPragma = Directory.GetFiles(source, "*.cs", SearchOption.AllDirectories)
            .Where(f => File.ReadAllText(f).Contains("RS0030", StringComparison.Ordinal))
            .Select(f => Path.GetRelativePath(source, f));
        var byName = AllowedByName().Match(File.ReadAllText(Path.Combine(Repository.Root, ".editorconfig"))).Groups[1].Value.Split(',')
            .Select(f => f + ".cs");

        byName.Should().BeEquivalentTo(
            "Common/RotatingFile.cs", "Common/CpuThrottlingTracker.cs", "Common/FileGlob.cs", "Common/OutputDirectory.cs",
            "Common/PreciseTimeProvider.cs", "Common/RegularFile.cs", "Common/SyncedFile.cs",
            "Cli/CliEnvironment.cs", "Cli/ProcessSetup.cs",
            "Etcd/Connection/DnsResolver.cs", "Metrics/ProcessMetrics.cs");
        byPragma.Should().BeEquivalentTo(
            "Etcd/Connection/Dialer.cs", "Etcd/Connection/GrpcConnection.cs", "Etcd/Connection/HttpClientFactory.cs",
            "Hosting/ExporterHost.cs");
    }

    /// <summary>Before a row of a table, an item of a list, and after an empty line.</summary>
    [GeneratedRegex(@"\n(?=\||\d+\. |- |\n)")]
    private static partial Regex Row();

    [GeneratedRegex(@"^(\||\d+\. )")]
    private static partial Regex IsRow();

    [GeneratedRegex(@"`([A-Z][A-Za-z]+)(?:\.([A-Z][A-Za-z]+))?`")]
    private static partial Regex NamedType();

    [GeneratedRegex(@"`([A-Za-z./]+\.cs)`")]
    private static partial Regex NamedFile();

    private static IEnumerable<string> UsedBy(string folder) =>
        from file in Directory.GetFiles(Path.Combine(Source, folder), "*.cs", SearchOption.AllDirectories)
        from use in OwnNamespace().Matches(File.ReadAllText(file))
        select use.Groups[1].Value;

    [GeneratedRegex(@"^\[src/EtcdProbeExporter/\{(.*)\}\.cs\]\ndotnet_diagnostic\.RS0030\.severity = none$", RegexOptions.Multiline)]
    private static partial Regex AllowedByName();

    [GeneratedRegex(
        @"^using (?:static )?EtcdProbeExporter\.(Etcd\.Connection|Verdicts\.Consensus|[A-Z][a-z]+)", RegexOptions.Multiline)]
    private static partial Regex OwnNamespace();
}
