using System.Text.Json.Serialization;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// The cluster details that are substituted into a runbook. They come from the configuration alone or from an exporter that monitors the
/// cluster. The exporter serves them as <c>/runbooks/NAME.json</c> for a remote <c>runbook</c> subcommand, so the property names are JSON
/// fields. This type never contains secrets.
/// </summary>
internal sealed record RunbookContext
{
    private const int MaxListedNames = 10;

    /// <summary>The cluster name, or null if the cluster is unknown or ambiguous.</summary>
    public string? Cluster { get; init; }

    /// <summary>The candidate cluster names when <see cref="Cluster"/> is null.</summary>
    public IReadOnlyList<string> Choices { get => field ?? []; init; } = [];

    /// <summary>The members' addresses, in etcdctl's format. Empty if they are unknown.</summary>
    public IReadOnlyList<string> Endpoints { get => field ?? []; init; } = [];

    /// <summary>Any endpoint of the cluster, which identifies it and its scheme if <see cref="Endpoints"/> is empty.</summary>
    public string? Seed { get; init; }

    /// <summary>The affected endpoint, or null if there is none or it is unknown.</summary>
    public RunbookEndpoint? Concerned { get; init; }

    /// <summary>
    /// The members in the order for a disruptive rolling operation, with the leader last. Empty if the leader or a member's address is
    /// unknown.
    /// </summary>
    public IReadOnlyList<RunbookMember> Order { get => field ?? []; init; } = [];

    /// <summary>The members that are not known to be down, in the format of <c>--initial-cluster</c>, or null if unknown.</summary>
    public string? InitialCluster { get; init; }

    /// <summary>Whether the certificate and key paths refer to the exporter's host.</summary>
    public bool HasForeignPaths { get; init; }

    public string? CaFile { get; init; }

    public string? CertFile { get; init; }

    public string? KeyFile { get; init; }

    public bool InsecureSkipVerify { get; init; }

    /// <summary>Whether the cluster requires authentication.</summary>
    public bool HasUsers { get; init; }

    /// <summary>The name of the exporter's etcd user, or null if it is unknown.</summary>
    public string? User { get; init; }

    /// <summary>The prefix of the probe keys, or null if it is unknown.</summary>
    public string? KeyPrefix { get; init; }

    /// <summary>The URL at which the reader can reach the exporter, or null if there is none.</summary>
    public string? Exporter { get; init; }

    /// <summary>An opaque value that distinguishes installations with the same cluster name and URL, or null.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>The cluster's current diagnosis and its time, whichever runbook is open. Null if the cluster state is unknown.</summary>
    public string? Headline { get; init; }

    /// <summary>The cluster's current first step, whichever runbook is open. Null if there is none or the state is unknown.</summary>
    public string? DoNow { get; init; }

    /// <summary>The shell command with which <see cref="DoNow"/> ends, or null.</summary>
    public string? DoNowCommand { get; init; }

    /// <summary>The section that does what <see cref="DoNow"/> says, or null.</summary>
    public RunbookSection? DoNowSection { get; init; }

    /// <summary>The label of the endpoint that <see cref="DoNow"/> is about, or null.</summary>
    public string? DoNowEndpoint { get; init; }

    /// <summary>The ID, in hex, of the member to which a current step transfers leadership. Null if no step advises a transfer.</summary>
    public string? Successor { get; init; }

    /// <summary>Why the cluster is unknown to this exporter, or null.</summary>
    public string? Notice { get; init; }

    /// <summary>Creates the context from the configuration alone.</summary>
    /// <param name="cluster">The cluster's configuration. It has no name or endpoints if the cluster is unknown.</param>
    /// <param name="endpoint">The affected endpoint, or null if there is none or it is unknown.</param>
    public static RunbookContext FromConfiguration(ClusterConfiguration cluster, EndpointAddress? endpoint)
    {
        var context = new RunbookContext
        {
            Cluster = cluster.Name.Length > 0 ? cluster.Name : null,
            Endpoints = cluster.Discover ? [] : [.. cluster.Endpoints.Select(FormatAddress)], // Seeds need not be all members.
            User = cluster.Auth?.Username,
            KeyPrefix = cluster.Probe.KeyPrefix == ProbeAccess.Default.KeyPrefix ? null : cluster.Probe.KeyPrefix, // Flags cannot set it.
            Seed = cluster.Endpoints.Select(FormatAddress).FirstOrDefault(),
            Concerned = endpoint is null ? null : CreateConfiguredEndpoint(endpoint, cluster),
        };
        return context.WithCredentials(cluster);
    }

    /// <summary>Creates the context from the cluster state that an exporter observed.</summary>
    /// <param name="configuration">The configuration of the same cluster, or null if it is unknown.</param>
    /// <param name="endpoint">The label of the affected endpoint, or null if there is none or it is unknown.</param>
    /// <param name="exporter">The URL at which the reader can reach this exporter, or null if it is unknown.</param>
    public static RunbookContext FromDiagnosis(Diagnosis diagnosis, ClusterConfiguration? configuration, string? endpoint, Uri? exporter)
    {
        var state = diagnosis.State;
        var affected = state.FindEndpoint(endpoint);
        var step = diagnosis.FirstStep;
        var successor = diagnosis.Findings.Select(f => diagnosis.GetStep(f)?.Successor).FirstOrDefault(id => id is not null);
        var context = new RunbookContext
        {
            Cluster = state.Name,
            Endpoints = GetMemberAddresses(state, configuration),
            User = state.Access.User,
            KeyPrefix = state.Access.KeyPrefix,
            Seed = state.Endpoints.Select(e => FormatAddress(e.Probes.Address)).FirstOrDefault(),
            Concerned = affected is null ? null : CreateEndpoint(affected, diagnosis, exporter),
            Order = GetRollingOrder(state),
            InitialCluster = FormatInitialCluster(state),
            Exporter = exporter?.ToString().TrimEnd('/'),
            Successor = successor is { } id ? EtcdId.Format(id) : null,
            DoNow = step?.Text,
            DoNowCommand = step?.Command,
            DoNowSection = step is null ? null : RunbookSection.ForStep(step),
            DoNowEndpoint = step?.Endpoint,
        };
        return context.WithCredentials(configuration) with { HasForeignPaths = true };
    }

    /// <summary>Formats names to choose from. The list is truncated because a fleet may have hundreds.</summary>
    public static string FormatChoices(IReadOnlyList<string> names) =>
        names.Count > MaxListedNames
            ? $"{string.Join(", ", names.Take(MaxListedNames))} and {names.Count - MaxListedNames} more" : DisplayFormat.JoinNames(names);

    /// <summary>Returns a sentence that names the cluster, or says how to select one in a URL. Null if there is none to select.</summary>
    public string? DescribeCluster()
    {
        if (Cluster is not null)
        {
            return $"This runbook is for cluster {Cluster}.";
        }

        return Choices.Count == 0 ? null : $"Add ?cluster=NAME to the URL to fill in the endpoints (available: {FormatChoices(Choices)}).";
    }

    /// <summary>Returns a copy with the TLS paths and authentication settings of the local configuration.</summary>
    public RunbookContext WithCredentials(ClusterConfiguration? cluster) => cluster is null ? this : this with
    {
        HasForeignPaths = false,
        CaFile = cluster.Tls.CaFile,
        CertFile = cluster.Tls.CertFile,
        KeyFile = cluster.Tls.KeyFile,
        InsecureSkipVerify = cluster.Tls.InsecureSkipVerify,
        HasUsers = HasUsers || cluster.Auth is not null,
    };

    /// <summary>
    /// The procedures stop unless each voting member is listed once, and a load balancer would reach an arbitrary member. The list is empty
    /// unless every started voting member has an address, because the reader would not notice an omitted member.
    /// </summary>
    private static List<string> GetMemberAddresses(ClusterState state, ClusterConfiguration? configuration)
    {
        var direct = state.Endpoints.Where(e => !EndpointConditions.IsProxy(e, state)).ToList();
        if (state.View.Voters is not { } voters)
        {
            return configuration?.Discover == true ? [] : [.. direct.Select(e => FormatAddress(e.Probes.Address))];
        }

        var listed = direct.FindAll(IsListed);
        var added = voters.Where(LacksAddress).Select(voter => FindAddress(voter.Member, state)).ToList();
        if (added.Contains(""))
        {
            return [];
        }

        // A member that has split off still responds at the URL that the others list for it, and check rejects a repeated address.
        var addresses = listed.Select(e => FormatAddress(e.Probes.Address)).Concat(added);
        return [.. addresses.DistinctBy(address => address.Split("://")[^1])];

        // A learner or a member of another cluster stays while it responds, because some runbooks compare it with the voting members.
        bool IsListed(EndpointHealth endpoint) => endpoint.Metadata is null
            ? voters.Any(voter => voter.Endpoint?.Label == endpoint.Label)
            : !state.View.Mismatch.RepeatedMember.Contains(endpoint.Label);

        bool LacksAddress(Voter voter) =>
            !voter.Member.NeverStarted && !listed.Exists(e => e.Label == voter.Endpoint?.Label || e.PointsTo(voter.Member));
    }

    /// <summary>Returns the address at which the member is probed, or else one that it alone advertises. Empty if there is none.</summary>
    private static string FindAddress(ClusterMember member, ClusterState state)
    {
        var probed = state.Endpoints.FirstOrDefault(e => IsMember(e, state) && state.View.FindMember(e.Probes)?.Id == member.Id);
        if (probed is not null)
        {
            return FormatAddress(probed.Probes.Address);
        }

        var members = state.View.MemberList!;
        var othersUrls = members.Where(other => other.Id != member.Id).SelectMany(other => other.ClientUrls);
        var runsOnThisHost = state.Endpoints.All(e => e.Probes.Address.IsLoopback)
            && members.SelectMany(m => m.ClientUrls).All(EndpointAddress.IsLoopbackUrl);
        var reachable = member.ClientUrls.Except(othersUrls).Where(url => runsOnThisHost || !EndpointAddress.IsLoopbackUrl(url));

        // An exporter that uses no TLS, such as a sidecar on a plaintext listener, has no certificates to fill in.
        var usesTls = state.Endpoints.Any(e => e.Probes.Address.IsTls);
        return reachable.FirstOrDefault(url => usesTls || !url.StartsWith("https:", StringComparison.Ordinal)) ?? "";
    }

    private static bool IsMember(EndpointHealth endpoint, ClusterState state) =>
        endpoint.Probes.Kind is null or EndpointKind.Member && !EndpointConditions.IsProxy(endpoint, state);

    /// <summary>Returns null unless every member has a unique name and a peer URL.</summary>
    private static string? FormatInitialCluster(ClusterState state)
    {
        var view = state.View;
        if (view.MemberList is not { Count: > 0 } members
            || members.Any(m => m.Name.Length == 0 || m.PeerUrls.Count == 0 || MemberNames.IsShared(m.Name, members)))
        {
            return null;
        }

        // A restored cluster that lists lost members may never reach a quorum. A member that is not probed stays in the list, or
        // exporters that each probe one member would each suggest a cluster of one.
        var probes = state.Endpoints.Select(e => e.Probes).ToLookup(p => view.FindMember(p)?.Id);
        var survivors = members.Where(m => !probes.Contains(m.Id) || probes[m.Id].Any(p => p.Metadata is not null)).ToList();
        return survivors.Count == 0 ? null : string.Join(',', survivors.SelectMany(m => m.PeerUrls.Select(url => $"{m.Name}={url}")));
    }

    private static RunbookEndpoint CreateConfiguredEndpoint(EndpointAddress endpoint, ClusterConfiguration cluster) => new()
    {
        Label = endpoint.Label,
        Address = FormatAddress(endpoint),
        Node = endpoint.IsLoopback ? endpoint.Name ?? endpoint.Host : endpoint.Host,
        Member = endpoint.Name ?? "",
        Metrics = MetricsUrlTemplate.HideQuery(MetricsUrlTemplate.Resolve(cluster, endpoint).ToString()),
        MetricsSocket = MetricsUrlTemplate.GetSocket(cluster, endpoint)?.Path,
    };

    private static RunbookEndpoint CreateEndpoint(EndpointHealth endpoint, Diagnosis diagnosis, Uri? exporter)
    {
        var state = diagnosis.State;
        var probes = endpoint.Probes;
        var view = state.View;
        return new RunbookEndpoint
        {
            Label = probes.Address.Label,
            Address = FormatAddress(probes.Address),
            Node = DisplayFormat.GetNodeName(probes, view),
            Member = DisplayFormat.GetUniqueMemberName(probes, view),
            IsReplacementCandidate = ReplacementCandidate.Qualifies(endpoint, diagnosis),

            // The URL goes through the exporter, which has the client certificate that the member may require.
            Metrics = exporter is null ? null
                : $"{exporter.ToString().TrimEnd('/')}/etcd/metrics?cluster={Uri.EscapeDataString(state.Name)}&endpoint={Uri.EscapeDataString(probes.Address.Label)}",
        };
    }

    /// <summary>
    /// Lists each member once, with the leader last, by its probed address or else an advertised one. The list is empty unless every member
    /// has an address, because the reader would not notice an omitted member.
    /// </summary>
    private static List<RunbookMember> GetRollingOrder(ClusterState state)
    {
        var view = state.View;
        if (view.Leader is not { } leader || view.MemberList is not { } list)
        {
            return [];
        }

        var members = list.OrderBy(m => m.Id == leader.MemberId)
            .Select(m => new RunbookMember(FindAddress(m, state), m.Name, m.Id == leader.MemberId))
            .ToList();
        return members.TrueForAll(m => m.Address.Length > 0) && members.Exists(m => m.Leads) ? members : [];
    }

    // Without a scheme, etcdctl uses TLS only if it is given a certificate.
    private static string FormatAddress(EndpointAddress address) => address.IsTls ? address.ToString() : address.Authority;
}

/// <summary>The endpoint that a runbook is opened for. The property names are JSON fields.</summary>
internal sealed record RunbookEndpoint
{
    /// <summary>The value of the <c>etcd_endpoint</c> label.</summary>
    public required string Label { get; init; }

    /// <summary>The address in etcdctl's format.</summary>
    public required string Address { get; init; }

    /// <summary>The display name of the endpoint's host.</summary>
    public required string Node { get; init; }

    /// <summary>The member's name, or empty if it is unknown or does not identify the member.</summary>
    public required string Member { get; init; }

    /// <summary>Whether the member's name may be filled in above a block that removes the member.</summary>
    public bool IsReplacementCandidate { get; init; }

    /// <summary>The URL of the member's metrics, or null if it is unknown.</summary>
    public string? Metrics { get; init; }

    /// <summary>The Unix socket over which <see cref="Metrics"/> must be requested, or null for TCP.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? MetricsSocket { get; init; }
}

/// <summary>A member, its client address and whether it is the leader. The property names are JSON fields.</summary>
internal sealed record RunbookMember(string Address, string Name, bool Leads);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(RunbookContext))]
internal sealed partial class RunbookJsonContext : JsonSerializerContext;
