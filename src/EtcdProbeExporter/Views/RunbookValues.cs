using System.Text.RegularExpressions;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Substitutes a cluster's values for the examples and placeholders in a runbook. Values go into the <c>export</c> lines of commands,
/// shell-quoted. Commands must be safe to paste when a value is unknown, so its <c>export</c> line is commented out and commands that need
/// it fail.
/// </summary>
internal sealed partial class RunbookValues
{
    private const string EveryEndpoint = "ETCDCTL_ENDPOINTS";

    private const string Endpoint = "ENDPOINT";

    private const string Metrics = "METRICS";

    /// <summary>The fallback phrases for placeholders without a value. Longer phrases come first so that they match first.</summary>
    private static readonly (string Phrase, string Instead)[] Unnamed =
    [
        ("member {member} on node {node}", "the affected member"),
        ("member {member}", "the affected member"),
        ("node {node}", "the member's node"),
        ("cluster {cluster}", "the cluster"),
        ("{endpoint}", "the affected endpoint"),
        ("{member}", "the member"),
        ("{node}", "the member's node"),
        ("{cluster}", "the cluster"),
    ];

    /// <summary>The values for prose, keyed by placeholder name.</summary>
    private readonly Dictionary<string, string> _names = [];

    /// <summary>The shell-quoted values for commands, keyed by variable name.</summary>
    private readonly Dictionary<string, string> _variables = [];

    public RunbookValues(RunbookFacts facts)
    {
        Facts = facts;
        Name("cluster", facts.Cluster);
        Set(EveryEndpoint, facts.Endpoints.Count > 0 ? string.Join(',', facts.Endpoints) : null);
        Set("ONE", facts.One);
        Set("INITIAL_CLUSTER", facts.InitialCluster);
        Set("EXPORTER", Uri.TryCreate(facts.Exporter, UriKind.Absolute, out var url) && url is { Scheme: "http", AbsolutePath: "/" }
            ? url.Authority : null);
        if (facts.Concerned is { } concerned)
        {
            Name("endpoint", concerned.Label);
            Name("node", concerned.Node);
            Name("member", concerned.Member.Length > 0 ? concerned.Member : concerned.Label);
            Set(Endpoint, concerned.Address);
            Set("MEMBER", concerned.Member.Length > 0 ? concerned.Member : null);
            Set("NODE", concerned.Member.Length > 0 ? concerned.Member : null); // kubeadm names each member after its node.
            Set("HOST", concerned.Node);
            Set(Metrics, concerned.Metrics);
        }
    }

    public RunbookFacts Facts { get; }

    private bool IsTls => Facts.Endpoints.Any(endpoint => endpoint.StartsWith("https:", StringComparison.Ordinal));

    /// <summary>
    /// The TLS files with their curl options and etcdctl variables. Empty for a plaintext cluster, because they would make etcdctl use TLS.
    /// </summary>
    private IEnumerable<(string Option, string Variable, string Path)> Files => new[]
    {
        ("--cacert", "ETCDCTL_CACERT", Facts.CaFile!),
        ("--cert", "ETCDCTL_CERT", Facts.CertFile!),
        ("--key", "ETCDCTL_KEY", Facts.KeyFile!),
    }.Where(file => file.Item3 is not null && IsTls);

    /// <summary>Replaces the placeholders in prose with their values, or with fallback phrases.</summary>
    public string Text(string text)
    {
        text = DoNow.Fill(text, name => _names.GetValueOrDefault(name, $"{{{name}}}"));
        return Unnamed.Aggregate(text, (said, one) => said.Replace(one.Phrase, one.Instead, StringComparison.Ordinal));
    }

    /// <summary>
    /// Substitutes values into a command line. The result can have several lines, because credential settings are added and a loop over
    /// members is unrolled.
    /// </summary>
    public IEnumerable<string> Commands(string line)
    {
        if (Loop().Match(line) is { Success: true } loop && Facts.Order.Count > 0 && Facts.Order.All(m => Quoted(m.Address) is not null))
        {
            var command = loop.Groups["command"].Value;
            return Facts.Order.Select(member => command.Replace("$member", Quoted(member.Address), StringComparison.Ordinal)
                + (Quoted(member.Name) is null ? "" : $"     # {member.Name}{(member.Leads ? " (leader)" : "")}"));
        }

        if (!line.StartsWith("export ", StringComparison.Ordinal))
        {
            return [Guarded(line)];
        }

        var assignments = Assignment().Matches(line);
        if (assignments.All(found => !_variables.ContainsKey(found.Groups["name"].Value)))
        {
            return [assignments.Any(found => Example().IsMatch(found.Groups["value"].Value)) ? $"# {line}" : line];
        }

        // The trailing comment only explains what to fill in, so it is removed.
        var filled = Remark().Replace(Assignment().Replace(line, found =>
            _variables.TryGetValue(found.Groups["name"].Value, out var value) ? $"{found.Groups["name"].Value}={value}" : found.Value), "");
        return line.Contains(EveryEndpoint, StringComparison.Ordinal) ? [filled, .. Credentials()] : [filled];
    }

    /// <summary>Substitutes values into inline code. An unknown value is left blank for the reader to type.</summary>
    public string Code(string text) => text.StartsWith("export ", StringComparison.Ordinal)
        && Assignment().Match(text) is { Success: true } found && !_variables.ContainsKey(found.Groups["name"].Value)
        && Example().IsMatch(found.Groups["value"].Value)
            ? $"export {found.Groups["name"].Value}="
            : Commands(text).First();

    /// <summary>Quotes a value for a POSIX shell if needed. Returns null if it contains control characters or line separators.</summary>
    public static string? Quoted(string value) => value.Any(c => char.IsControl(c) || c is '\u2028' or '\u2029') ? null
        : Plain().IsMatch(value) ? value
        : $"'{value.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    private void Name(string placeholder, string? value)
    {
        if (value is not null)
        {
            _names[placeholder] = value;
        }
    }

    private void Set(string variable, string? value)
    {
        if (value is not null && Quoted(value) is { } quoted)
        {
            _variables[variable] = quoted;
        }
    }

    /// <summary>
    /// Makes a command fail if a variable with an unknown value is unset, because an empty value could target the wrong member or all
    /// members. Also adds TLS options to curl commands that fetch metrics directly from the member.
    /// </summary>
    private string Guarded(string line)
    {
        var guarded = Use().Replace(
            line, use => _variables.ContainsKey(use.Groups[1].Value) ? use.Value : $"${{{use.Groups[1].Value}:?}}");
        var options = string.Concat(Files.Select(file => $"{file.Option} \"${file.Variable}\" ")) + (Facts.InsecureSkipVerify ? "-k " : "");
        return Facts is { Exporter: null, Concerned.Metrics: { } url } && url.StartsWith("https:", StringComparison.Ordinal)
            ? guarded.Replace($"curl -s \"${Metrics}\"", $"curl -s {options}\"${Metrics}\"", StringComparison.Ordinal)
            : guarded;
    }

    private IEnumerable<string> Credentials()
    {
        var paths = Files.Where(file => Quoted(file.Path) is not null).Select(file => $"{file.Variable}={Quoted(file.Path)}").ToList();
        if (paths.Count > 0)
        {
            yield return $"export {string.Join(' ', paths)}{(Facts.HasForeignPaths ? "     # paths on the exporter's host" : "")}";
        }

        if (Facts.InsecureSkipVerify && IsTls)
        {
            yield return "export ETCDCTL_INSECURE_SKIP_TLS_VERIFY=true";
        }

        if (Facts.HasUsers)
        {
            yield return "# this cluster requires authentication: also set ETCDCTL_USER";
        }
    }

    [GeneratedRegex(@"\b(?<name>[A-Z_]+)=(?<value>\S+)")]
    private static partial Regex Assignment();

    [GeneratedRegex(@"\s{2,}#.*$")]
    private static partial Regex Remark();

    /// <summary>Matches the example addresses and names that the reader must replace.</summary>
    [GeneratedRegex(@"\b10\.0\.0\.\d|\bnode-1\b|\bm1\b")]
    private static partial Regex Example();

    /// <summary>Matches references to variables whose example values are not usable defaults.</summary>
    [GeneratedRegex(@"\$(ENDPOINT|HOST|INITIAL_CLUSTER|MEMBER|METRICS|NIC|NODE|ONE|PEER)\b")]
    private static partial Regex Use();

    /// <summary>Matches a loop that runs a command on each member, with the leader last.</summary>
    [GeneratedRegex(@"^for member in \$\(.+\); do (?<command>.+?)(?: \|\| break)?; done(?:\s{2,}#.*)?$")]
    private static partial Regex Loop();

    [GeneratedRegex(@"^[A-Za-z0-9_./:,@%+=-]+\z")]
    private static partial Regex Plain();
}
