using System.Reflection;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Tests;

/// <summary>Enforces the layering of the source directories and other structural rules.</summary>
public sealed partial class ArchitectureTests
{
    private const string RootNamespace = "EtcdProbeExporter";

    /// <summary>The layers that are needed to probe etcd and export metrics, from bottom to top.</summary>
    private static readonly string[] Core = ["Common", "Configuration", "Etcd", "Probing", "Health", "Metrics", "Monitoring"];

    /// <summary>All layers, from bottom to top. A layer may reference only the layers before it.</summary>
    private static readonly string[] Layers =
        [.. Core, "Alerting", "Diagnostics", "Incidents", "Runbooks", "Reports", "StatusPage", "Web", "Cli", "Hosting"];

    private static readonly string SourceRoot = Path.Combine(Repository.Root, "src", RootNamespace);

    private static readonly Type[] ProductTypes =
    [
        .. typeof(InternalErrorReporter).Assembly.GetTypes()
            .Where(type => type.Namespace?.StartsWith(RootNamespace, StringComparison.Ordinal) == true)
            .Where(type => !type.Name.Contains('<', StringComparison.Ordinal)), // Generated for lambdas and iterators.
    ];

    /// <summary>The types and namespaces directly inside each layer, such as <c>Health.ClusterState</c>.</summary>
    private static readonly HashSet<string> LayerMembers =
        [.. ProductTypes.Select(type => string.Join('.', type.FullName!.Split('.', '+', '`').Skip(1).Take(2)))];

    private static readonly SourceFile[] SourceFiles = ReadSourceFiles(SourceRoot);

    [Fact]
    public void Every_source_file_belongs_to_a_layer() =>
        SourceFiles.Select(file => file.Layer).Distinct().Should().BeEquivalentTo([.. Layers, "Program.cs"]);

    /// <summary>With a global using or a misplaced namespace, a file could use another layer without naming it.</summary>
    [Fact]
    public void Namespaces_match_directories_and_are_not_imported_globally()
    {
        SourceFiles.Where(file => file.Path != "Program.cs")
            .Where(file => !file.Text.Contains($"namespace {file.Namespace};", StringComparison.Ordinal))
            .Select(file => file.Path).Should().BeEmpty();
        FindFilesContaining("global using").Should().BeEmpty();
        File.ReadAllText(Path.Combine(SourceRoot, $"{RootNamespace}.csproj")).Should().NotContain("<Using ");
    }

    [Fact]
    public void Core_references_nothing_above_it() =>
        FindReferences((from, to) => Core.Contains(from) && !Core.Contains(to)).Should().BeEmpty();

    [Fact]
    public void Core_loads_no_embedded_runbooks_or_templates() =>
        FindFilesContaining("GetManifestResource").Should().NotBeEmpty().And.NotContain(path => Core.Contains(GetLayer(path)));

    [Fact]
    public void Each_layer_references_only_the_layers_below_it() =>
        FindReferences((from, to) => Array.IndexOf(Layers, to) > Array.IndexOf(Layers, from)).Should().BeEmpty();

    [Theory]
    [InlineData("using EtcdProbeExporter.Diagnostics;")]
    [InlineData("using static EtcdProbeExporter.Diagnostics.DisplayFormat;")]
    [InlineData("using Alias = EtcdProbeExporter.Diagnostics;")]
    [InlineData("global::EtcdProbeExporter.Diagnostics.Finding finding;")]
    [InlineData("Diagnostics.Finding finding;")]
    [InlineData("var text = $\"{Diagnostics.Causes.RemediationAction.Wait}\";")]
    public void Dependency_check_detects_imports_and_qualified_names(string code) =>
        GetReferencedNames(code).Select(name => name.Split('.')[0]).Should().Equal("Diagnostics");

    [Fact]
    public void Connection_code_references_only_Common() =>
        SourceFiles.Where(file => file.Namespace == $"{RootNamespace}.Etcd.Connection").SelectMany(file => GetReferencedNames(file.Text))
            .Should().OnlyContain(name => name == "Etcd.Connection" || name.StartsWith("Common", StringComparison.Ordinal));

    [Fact]
    public void Only_the_cause_definitions_compare_with_a_particular_cause()
    {
        var files = SourceFiles.Where(file => CauseComparison().IsMatch(file.Text)).Select(file => file.Path);

        files.Should().NotBeEmpty().And.OnlyContain(path => path.StartsWith("Diagnostics/Causes/", StringComparison.Ordinal));
    }

    [Fact]
    public void No_constructor_takes_more_than_five_parameters()
    {
        ProductTypes.Should().HaveCountGreaterThan(200);
        ProductTypes.Where(type => !type.Namespace!.EndsWith("Protos", StringComparison.Ordinal))
            .SelectMany(type => type.GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(constructor => constructor.GetParameters().Length > 5)
            .Select(constructor => constructor.DeclaringType!.Name)
            .Should().BeEmpty();
    }

    /// <summary>The lists in eng/banned forbid direct access to files, the process, the clock and sockets everywhere else.</summary>
    [Fact]
    public void Only_the_listed_files_use_banned_APIs()
    {
        var editorConfig = File.ReadAllText(Path.Combine(Repository.Root, ".editorconfig"));

        BannedApiExemptions().Match(editorConfig).Groups[1].Value.Split(',').Should().BeEquivalentTo(
            "Cli/CliEnvironment", "Cli/ProcessSetup", "Common/CgroupCpuStat", "Common/DiskSpace", "Common/FileGlob",
            "Common/OutputDirectory", "Common/PreciseTimeProvider", "Common/RegularFile", "Common/RotatingFile", "Common/SyncedFile",
            "Etcd/Connection/DnsResolver", "Metrics/ProcessMetrics", "Metrics/ProcessState");
        FindFilesContaining("RS0030").Should().BeEquivalentTo(
            "Etcd/Connection/Dialer.cs", "Etcd/Connection/GrpcConnection.cs", "Etcd/Connection/HttpClientFactory.cs",
            "Hosting/ExporterHost.cs", "Hosting/SystemdWatchdog.cs");
    }

    /// <summary>
    /// A file must exist under the given path. A PascalCase name must occur in the C# sources, because it may also be a member, an alert
    /// name or a framework type.
    /// </summary>
    [Theory]
    [InlineData("docs/architecture.md")]
    [InlineData("docs/states.md")]
    [InlineData("docs/testing.md")]
    [InlineData("CONTRIBUTING.md")]
    public void Files_and_types_named_in_the_document_exist(string document)
    {
        SourceFile[] files = [.. SourceFiles, .. ReadSourceFiles(Path.Combine(Repository.Root, "tests"))];
        var paths = files.Select(file => file.FullPath).ToList();
        var words = files.SelectMany(file => Word().Matches(file.Text).Select(match => match.Value)).ToHashSet();
        var text = File.ReadAllText(Path.Combine(Repository.Root, document));

        var missingFiles = FileInBackticks().Matches(text).Select(match => match.Groups[1].Value)
            .Where(name => !paths.Exists(path => path.EndsWith($"/{name}", StringComparison.Ordinal)));
        var missingTypes = TypeInBackticks().Matches(text).Select(match => match.Groups[1].Value)
            .Where(name => !name.Split('.').All(words.Contains));

        string.Join(", ", missingFiles.Concat(missingTypes).Distinct()).Should().BeEmpty();
    }

    private static IEnumerable<string> FindReferences(Func<string, string, bool> isMatch) =>
        from file in SourceFiles
        where Layers.Contains(file.Layer)
        from layer in GetReferencedNames(file.Text).Select(name => name.Split('.')[0]).Distinct()
        where isMatch(file.Layer, layer)
        select $"{file.Path} references {layer}";

    /// <summary>
    /// Returns the layers and layer members that the code names, with or without the root namespace. The check reads the source because
    /// constants and enum values are inlined and leave no reference in the assembly.
    /// </summary>
    private static IEnumerable<string> GetReferencedNames(string code) =>
        from match in QualifiedName().Matches(code)
        let name = string.Join('.', match.Groups["part"].Captures.Select(part => part.Value).Take(2))
        where match.Groups["root"].Success ? Layers.Contains(name.Split('.')[0]) : LayerMembers.Contains(name)
        select name;

    private static IEnumerable<string> FindFilesContaining(string text) =>
        SourceFiles.Where(file => file.Text.Contains(text, StringComparison.Ordinal)).Select(file => file.Path);

    private static SourceFile[] ReadSourceFiles(string root) =>
    [
        .. from fullPath in Directory.GetFiles(root, "*.cs", SearchOption.AllDirectories)
           let path = Path.GetRelativePath(root, fullPath)
           where !path.Split('/').Any(directory => directory is "bin" or "obj")
           select new SourceFile(path, fullPath, File.ReadAllText(fullPath)),
    ];

    private static string GetLayer(string path) => path.Split('/')[0];

    // A name directly after a quotation mark is a string, such as a log category.
    [GeneratedRegex(@"(?<![\w.""])(?<root>EtcdProbeExporter\s*\.\s*)?(?<part>[A-Z]\w*)(?:\s*\.\s*(?<part>[A-Z]\w*))*")]
    private static partial Regex QualifiedName();

    [GeneratedRegex(@"^\[src/EtcdProbeExporter/\{(.*)\}\.cs\]\ndotnet_diagnostic\.RS0030\.severity = none$", RegexOptions.Multiline)]
    private static partial Regex BannedApiExemptions();

    [GeneratedRegex(@"[=!]=\s*(Endpoint|Cluster|Latent|Degradation)Causes\.|Causes\.\w+(\.Name)?\s*[=!]=")]
    private static partial Regex CauseComparison();

    [GeneratedRegex(@"`([\w./]+\.cs)`")]
    private static partial Regex FileInBackticks();

    [GeneratedRegex(@"`([A-Z][a-z]\w*(?:\.[A-Z]\w*)*)`")]
    private static partial Regex TypeInBackticks();

    [GeneratedRegex(@"\b[A-Z]\w*")]
    private static partial Regex Word();

    /// <param name="Path">The path relative to the project directory.</param>
    private sealed record SourceFile(string Path, string FullPath, string Text)
    {
        public string Layer => GetLayer(Path);

        public string Namespace => string.Join('.', Path.Split('/')[..^1].Prepend(RootNamespace));
    }
}
