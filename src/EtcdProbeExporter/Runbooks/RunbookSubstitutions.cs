using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Substitutes a cluster's values for the examples in a runbook. Values go into the <c>export</c> lines of commands,
/// shell-quoted. Commands must be safe to paste when a value is unknown, so its <c>export</c> line is commented out, with a placeholder for
/// the example, and commands that need it fail. The endpoints of a known cluster are the exception, because etcdctl would then reach
/// whichever cluster the shell has selected. The reader lists them in a <see cref="MemberListVariable"/>.
/// </summary>
internal sealed partial class RunbookSubstitutions
{
    private const string EndpointsVariable = "ETCDCTL_ENDPOINTS";

    private const string EndpointVariable = "ENDPOINT";

    private const string MetricsVariable = "METRICS";

    /// <summary>The shell-quoted values for commands, keyed by variable name.</summary>
    private readonly Dictionary<string, string> _variables = [];

    /// <summary>The variable that replaces the endpoints, or null if they are filled in or the cluster is unknown.</summary>
    private readonly MemberListVariable? _memberList;

    public RunbookSubstitutions(RunbookContext context)
    {
        Context = context;
        SetVariable(EndpointsVariable, context.Endpoints.Count > 0 ? string.Join(',', context.Endpoints) : null);
        SetVariable("PROBE_USER", context.User is { Length: > 0 } user ? user : null);
        SetVariable("KEY_PREFIX", context.KeyPrefix);
        SetVariable("INITIAL_CLUSTER", context.InitialCluster);
        SetVariable(
            "EXPORTER", Uri.TryCreate(context.Exporter, UriKind.Absolute, out var url) && url is { Scheme: "http", AbsolutePath: "/" }
            ? url.Authority : null);
        if (context.Concerned is { } affected)
        {
            SetVariable(EndpointVariable, affected.Address);
            SetVariable("MEMBER", affected is { IsReplacementCandidate: true, Member.Length: > 0 } ? affected.Member : null);
            SetVariable("NODE", affected.Member.Length > 0 ? affected.Member : null); // kubeadm names each member after its node.
            SetVariable("HOST", affected.Node);
            SetVariable(MetricsVariable, affected.Metrics);
        }

        if (context.Cluster is { } cluster && !_variables.ContainsKey(EndpointsVariable))
        {
            _memberList = new MemberListVariable(cluster, $"{context.Fingerprint} {context.Exporter ?? context.Seed}");
        }
    }

    public RunbookContext Context { get; }

    private bool IsTls => Context.Endpoints.Append(Context.Seed).Append(Context.Concerned?.Address).OfType<string>().Any(endpoint =>
        endpoint.StartsWith("https:", StringComparison.Ordinal) || UnixSocketUrl.Parse(endpoint) is (_, true));

    /// <summary>
    /// The TLS files with their curl options and etcdctl variables. Empty for a plaintext cluster, because they would make etcdctl use TLS.
    /// </summary>
    private IEnumerable<(string Option, string Variable, string Path)> TlsFiles => new[]
    {
        ("--cacert", "ETCDCTL_CACERT", Context.CaFile!),
        ("--cert", "ETCDCTL_CERT", Context.CertFile!),
        ("--key", "ETCDCTL_KEY", Context.KeyFile!),
    }.Where(file => file.Item3 is not null && IsTls);

    /// <summary>Substitutes values into the lines of a block.</summary>
    public IEnumerable<string> ExpandBlock(IReadOnlyList<string> lines)
    {
        // A procedure on a node can need root's certificate, or one of the old CA, which the reader has selected before.
        var keepsCertificate = lines.Any(line => line.StartsWith("etcd_functions_match ", StringComparison.Ordinal));
        return lines.SelectMany(line => ExpandCommand(line, keepsCertificate));
    }

    /// <summary>Substitutes values into a command line. The result can have several lines, because credentials are added.</summary>
    public IEnumerable<string> ExpandCommand(string line) => ExpandCommand(line, keepsCertificate: false);

    /// <summary>Returns the variable that the reader must set before pasting these commands, or null if there is none.</summary>
    public MemberListVariable? FindMemberList(IEnumerable<string> lines) => lines.Any(IsEndpointsLine) ? _memberList : null;

    /// <summary>Substitutes values into inline code. An unknown value is left blank for the reader to type.</summary>
    public string ExpandInlineCode(string text)
    {
        if (text.StartsWith("export ", StringComparison.Ordinal) && AssignmentRegex().Match(text) is { Success: true } assignment)
        {
            var name = assignment.Groups["name"].Value;
            if (!_variables.ContainsKey(name) && ExampleValueRegex().IsMatch(assignment.Groups["value"].Value))
            {
                return $"export {name}=";
            }
        }

        return ExpandCommand(text).First();
    }

    private static bool IsEndpointsLine(string line) => line.StartsWith($"export {EndpointsVariable}=", StringComparison.Ordinal);

    /// <summary>An example could be taken for one of the reader's own members.</summary>
    private static string HideExamples(string line) => ExampleValueRegex().Replace(line, example => example.Value switch
    {
        "prober" => "<user>",
        ['m', var number] => $"<name{number}>",
        ['e', 't', 'c', 'd', var number, ..] => $"<host{number}>",
        _ => "<host1>",
    });

    private IEnumerable<string> ExpandCommand(string line, bool keepsCertificate)
    {
        if (!line.StartsWith("export ", StringComparison.Ordinal))
        {
            return [AdaptToSocket(PrepareCommand(FillInSuccessor(line)))];
        }

        return IsEndpointsLine(line)
            ? [_memberList?.EndpointsLine ?? FillInExport(line), .. GetCredentialLines(keepsCertificate)]
            : [FillInExport(line)];
    }

    /// <summary>The ID goes into the command, because other blocks remove or promote the member that the variable names.</summary>
    private string FillInSuccessor(string line) => Context.Successor is { } id && Shell.Quote(id) is { } quoted
        ? line.Replace("move-leader \"${MEMBER_ID:?}\"", $"move-leader {quoted}", StringComparison.Ordinal)
        : line;

    private string FillInExport(string line)
    {
        var assignments = AssignmentRegex().Matches(line);
        if (assignments.All(match => !_variables.ContainsKey(match.Groups["name"].Value)))
        {
            return assignments.Any(match => ExampleValueRegex().IsMatch(match.Groups["value"].Value)) ? $"# {HideExamples(line)}" : line;
        }

        // The trailing comment only explains what to fill in, so it is removed.
        return AssignmentRegex().Replace(CommandBlock.SplitComment(line).Command, match =>
            _variables.TryGetValue(match.Groups["name"].Value, out var value) ? $"{match.Groups["name"].Value}={value}" : match.Value);
    }

    private void SetVariable(string variable, string? value)
    {
        if (value is not null && Shell.Quote(value) is { } quoted)
        {
            _variables[variable] = quoted;
        }
    }

    /// <summary>
    /// Makes a command fail if a required variable is unset, because an empty value could target the wrong member or all members.
    /// Also adds TLS options to curl commands that fetch metrics directly from the member.
    /// </summary>
    private string PrepareCommand(string line)
    {
        var guarded = RequiredVariableRegex().Replace(line, reference => $"${{{reference.Groups[1].Value}:?}}");
        var options = string.Concat(TlsFiles.Select(file => $"{file.Option} \"${file.Variable}\" "))
            + (Context.InsecureSkipVerify ? "-k " : "");
        return Context is { Exporter: null, Concerned.Metrics: { } url } && url.StartsWith("https:", StringComparison.Ordinal)
            ? guarded.Replace($"curl -s \"${MetricsVariable}\"", $"curl -s {options}\"${MetricsVariable}\"", StringComparison.Ordinal)
            : guarded;
    }

    /// <summary>Rewrites the curl and openssl commands that connect to the affected endpoint if it is a Unix socket.</summary>
    private string AdaptToSocket(string line)
    {
        if (Context.Concerned is not { } affected || UnixSocketUrl.Parse(affected.Address) is null)
        {
            return line;
        }

        const string SocketPath = "\"${ENDPOINT#*://}\"";
        var metrics = $"\"${MetricsVariable}\"";
        line = line.Replace("-connect ${ENDPOINT#*://}", $"-unix {SocketPath}", StringComparison.Ordinal);
        return affected.MetricsSocket is { } socket && Shell.Quote(socket) is { } quoted
            ? line.Replace(metrics, $"--unix-socket {quoted} {metrics}", StringComparison.Ordinal)
            : line;
    }

    private IEnumerable<string> GetCredentialLines(bool keepsCertificate)
    {
        var files = TlsFiles.Select(file => (file.Variable, Path: Shell.Quote(file.Path))).Where(file => file.Path is not null).ToList();
        if (files.Count > 0)
        {
            // The reader may be on another host, or lack the permission, and then keeps their own certificates.
            var areReadable = string.Join(" && ", files.Select(file => $"[ -r {file.Path} ]"));
            var assignments = string.Join(' ', files.Select(file => $"{file.Variable}={file.Path}"));
            var comment = Context.HasForeignPaths ? "     # paths on the exporter's host" : "";
            var hasNone = keepsCertificate ? "[ -z \"$ETCDCTL_CERT\" ] && " : "";
            yield return $"if {hasNone}{areReadable}; then export {assignments}; fi{comment}";
        }

        if (Context.InsecureSkipVerify && IsTls)
        {
            yield return "export ETCDCTL_INSECURE_SKIP_TLS_VERIFY=true";
        }

        if (Context.HasUsers)
        {
            yield return "# this cluster requires authentication: also set ETCDCTL_USER";
        }
    }

    [GeneratedRegex(@"\b(?<name>[A-Z_]+)=(?<value>\S+)")]
    private static partial Regex AssignmentRegex();

    /// <summary>Matches the example addresses and names that the reader must replace.</summary>
    [GeneratedRegex(@"\b(etcd\d\.invalid|node-1|m\d|prober)\b")]
    private static partial Regex ExampleValueRegex();

    /// <summary>Matches references to variables whose example values are not usable defaults.</summary>
    [GeneratedRegex(@"\$(ENDPOINT|HOST|INITIAL_CLUSTER|KEY_PREFIX|MEMBER|NIC|NODE|ONE|PEER|PROBE_USER)\b")]
    private static partial Regex RequiredVariableRegex();
}
