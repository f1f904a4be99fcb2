using System.Text.RegularExpressions;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Puts what is known of a cluster into a runbook, whose text has examples and placeholders. The commands set variables in lines that begin
/// with <c>export</c>; there the values go, quoted for a shell. What is not known must do no harm when it is pasted: its line becomes a
/// remark, and a command that needs it refuses to run. Pure.
/// </summary>
internal sealed partial class RunbookValues
{
    private const string EveryEndpoint = "ETCDCTL_ENDPOINTS";

    private const string Endpoint = "ENDPOINT";

    private const string Metrics = "METRICS";

    /// <summary>What stands for a placeholder without a value, the longest first.</summary>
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

    /// <summary>By the placeholders of sentences.</summary>
    private readonly Dictionary<string, string> _names = [];

    /// <summary>By the variables of the commands, quoted.</summary>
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
            Set("NODE", concerned.Member.Length > 0 ? concerned.Member : null); // kubeadm names members as their nodes
            Set("HOST", concerned.Node);
            Set(Metrics, concerned.Metrics);
        }
    }

    public RunbookFacts Facts { get; }

    private bool IsTls => Facts.Endpoints.Any(endpoint => endpoint.StartsWith("https:", StringComparison.Ordinal));

    /// <summary>
    /// Those of the credentials, as curl and etcdctl are told them. None for a cluster without TLS: etcdctl would speak TLS to it.
    /// </summary>
    private IEnumerable<(string Option, string Variable, string Path)> Files => new[]
    {
        ("--cacert", "ETCDCTL_CACERT", Facts.CaFile!),
        ("--cert", "ETCDCTL_CERT", Facts.CertFile!),
        ("--key", "ETCDCTL_KEY", Facts.KeyFile!),
    }.Where(file => file.Item3 is not null && IsTls);

    /// <summary>A sentence with names for its placeholders, or with words that say who is meant.</summary>
    public string Text(string text)
    {
        text = DoNow.Fill(text, name => _names.GetValueOrDefault(name, $"{{{name}}}"));
        return Unnamed.Aggregate(text, (said, one) => said.Replace(one.Phrase, one.Instead, StringComparison.Ordinal));
    }

    /// <summary>A line of commands with its values. There may be more lines then: those with the paths of credentials, and one for each
    /// member instead of a loop.</summary>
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

        // The rest of the line tells what to put in.
        var filled = Remark().Replace(Assignment().Replace(line, found =>
            _variables.TryGetValue(found.Groups["name"].Value, out var value) ? $"{found.Groups["name"].Value}={value}" : found.Value), "");
        return line.Contains(EveryEndpoint, StringComparison.Ordinal) ? [filled, .. Credentials()] : [filled];
    }

    /// <summary>Within a sentence: a value that is not known is left for the reader to type.</summary>
    public string Code(string text) => text.StartsWith("export ", StringComparison.Ordinal)
        && Assignment().Match(text) is { Success: true } found && !_variables.ContainsKey(found.Groups["name"].Value)
        && Example().IsMatch(found.Groups["value"].Value)
            ? $"export {found.Groups["name"].Value}="
            : Commands(text).First();

    /// <summary>For a POSIX shell: within single quotes nothing has a meaning. Null: it has characters that no line can hold.</summary>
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

    /// <summary>An empty variable would send a command to another member, or to all.</summary>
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

    /// <summary>What stands for addresses and names of the reader's own.</summary>
    [GeneratedRegex(@"\b10\.0\.0\.\d|\bnode-1\b|\bm1\b")]
    private static partial Regex Example();

    /// <summary>Of variables whose examples mean nothing anywhere else.</summary>
    [GeneratedRegex(@"\$(ENDPOINT|HOST|INITIAL_CLUSTER|MEMBER|METRICS|NIC|NODE|ONE|PEER)\b")]
    private static partial Regex Use();

    /// <summary>One command for each member, the leader last.</summary>
    [GeneratedRegex(@"^for member in \$\(.+\); do (?<command>.+?)(?: \|\| break)?; done(?:\s{2,}#.*)?$")]
    private static partial Regex Loop();

    [GeneratedRegex(@"^[A-Za-z0-9_./:,@%+=-]+\z")]
    private static partial Regex Plain();
}
