using System.Text.Json.Serialization;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>
/// The cluster details that are substituted into a runbook. They come from the configuration alone or from an exporter that monitors the
/// cluster. The exporter serves them as <c>/runbooks/NAME.json</c> for a remote <c>runbook</c> subcommand, so the property names are JSON
/// fields. This type never contains secrets.
/// </summary>
internal sealed record RunbookFacts
{
    private const int MostNames = 10;

    /// <summary>The cluster name, or null if the cluster is unknown or ambiguous.</summary>
    public string? Cluster { get; init; }

    /// <summary>The candidate cluster names when <see cref="Cluster"/> is null.</summary>
    public IReadOnlyList<string> Choices { get => field ?? []; init; } = [];

    /// <summary>All endpoints, in etcdctl's format.</summary>
    public IReadOnlyList<string> Endpoints { get => field ?? []; init; } = [];

    /// <summary>The endpoint to take a snapshot from. If health is known, it is a responding member with the most recent data.</summary>
    public string? One { get; init; }

    /// <summary>The affected endpoint, or null if there is none or it is unknown.</summary>
    public RunbookEndpoint? Concerned { get; init; }

    /// <summary>
    /// The members in the order for a disruptive rolling operation, with the leader last. Empty if the leader or a member's address is
    /// unknown.
    /// </summary>
    public IReadOnlyList<RunbookMember> Order { get => field ?? []; init; } = [];

    /// <summary>All members and their peer URLs in the format of etcd's <c>--initial-cluster</c> flag, or null if unknown.</summary>
    public string? InitialCluster { get; init; }

    /// <summary>Whether the certificate and key paths refer to the exporter's host.</summary>
    public bool HasForeignPaths { get; init; }

    public string? CaFile { get; init; }

    public string? CertFile { get; init; }

    public string? KeyFile { get; init; }

    public bool InsecureSkipVerify { get; init; }

    /// <summary>Whether the cluster requires authentication.</summary>
    public bool HasUsers { get; init; }

    /// <summary>The URL at which the reader can reach the exporter, or null if there is none.</summary>
    public string? Exporter { get; init; }

    /// <summary>The current problem that corresponds to this runbook's alert, or null if there is none or it is unknown.</summary>
    public string? Wrong { get; init; }

    /// <summary>The first step for the problem in <see cref="Wrong"/>.</summary>
    public string? DoNow { get; init; }

    /// <summary>A notice that the alert may already be resolved. Null if there is a problem or the cluster state is unknown.</summary>
    public string? Notice { get; init; }

    /// <summary>Creates the context from the configuration alone.</summary>
    /// <param name="cluster">The cluster's configuration. It has no name or endpoints if the cluster is unknown.</param>
    /// <param name="endpoint">The affected endpoint, or null if there is none or it is unknown.</param>
    public static RunbookFacts Of(ClusterConfiguration cluster, EndpointAddress? endpoint)
    {
        var facts = new RunbookFacts
        {
            Cluster = cluster.Name.Length > 0 ? cluster.Name : null,
            Endpoints = [.. cluster.Endpoints.Select(Address)],
            One = cluster.Endpoints.Select(Address).FirstOrDefault(),
            Concerned = endpoint is null ? null : new RunbookEndpoint
            {
                Label = endpoint.Label,
                Address = Address(endpoint),
                Node = endpoint.IsLoopback ? endpoint.Name ?? endpoint.Host : endpoint.Host,
                Member = endpoint.Name ?? "",
                Metrics = MetricsUrlTemplate.Resolve(cluster, endpoint).ToString(),
            },
        };
        return facts.With(cluster);
    }

    /// <summary>Creates the context from the cluster state that an exporter observed.</summary>
    /// <param name="configuration">The configuration of the same cluster, or null if it is unknown.</param>
    /// <param name="endpoint">The label of the affected endpoint, or null if there is none or it is unknown.</param>
    /// <param name="exporter">The URL at which the reader can reach this exporter, or null if it is unknown.</param>
    public static RunbookFacts Of(Round round, ClusterConfiguration? configuration, string? endpoint, Uri? exporter)
    {
        var concerned = round.Endpoint(endpoint);
        var named = round.View.MemberList is { Count: > 0 } list && list.All(m => m.Name.Length > 0 && m.PeerUrls.Count > 0)
            && !list.Any(m => MemberNames.IsShared(m.Name, list)) ? list : [];
        var facts = new RunbookFacts
        {
            Cluster = round.Name,
            Endpoints = [.. round.Endpoints.Select(e => Address(e.Probes.Address))],
            One = round.Endpoints.Where(e => e.Probes is { Status: not null, Kind: null or EndpointKind.Member })
                .OrderByDescending(e => e.IsHealthy).ThenByDescending(e => e.Probes.Status!.RaftIndex)
                .Select(e => Address(e.Probes.Address)).FirstOrDefault(),
            Concerned = concerned is null ? null : Endpoint(concerned, round, exporter),
            Order = Ordered(round),
            InitialCluster = named.Count == 0 ? null : string.Join(',', named.SelectMany(m => m.PeerUrls.Select(url => $"{m.Name}={url}"))),
            Exporter = exporter?.ToString().TrimEnd('/'),
            Notice = IsCalm(round, concerned)
                ? $"The exporter currently reports no problems with {concerned?.Label ?? $"cluster {round.Name}"}. "
                    + "Confirm that the alert is still firing before you act."
                : null,
        };
        return facts.With(configuration) with { HasForeignPaths = true };
    }

    /// <summary>Formats names to choose from. The list is truncated because a fleet may have hundreds.</summary>
    public static string Some(IReadOnlyList<string> names) =>
        names.Count > MostNames ? $"{string.Join(", ", names.Take(MostNames))} and {names.Count - MostNames} more" : Wording.List(names);

    /// <summary>Returns a copy with the TLS paths and authentication settings of the local configuration.</summary>
    public RunbookFacts With(ClusterConfiguration? cluster) => cluster is null ? this : this with
    {
        HasForeignPaths = false,
        CaFile = cluster.Tls.CaFile,
        CertFile = cluster.Tls.CertFile,
        KeyFile = cluster.Tls.KeyFile,
        InsecureSkipVerify = cluster.Tls.InsecureSkipVerify,
        HasUsers = HasUsers || cluster.Auth is not null,
    };

    private static RunbookEndpoint Endpoint(EndpointVerdict endpoint, Round round, Uri? exporter)
    {
        var (probes, view) = (endpoint.Probes, round.View);
        return new RunbookEndpoint
        {
            Label = probes.Address.Label,
            Address = Address(probes.Address),
            Node = FirstStep.NodeOf(probes, view),
            Member = Wording.OwnNameOf(probes, view),

            // The URL goes through the exporter, which has the client certificate that the member may require.
            Metrics = exporter is null ? null
                : $"{exporter.ToString().TrimEnd('/')}/etcd/metrics?cluster={Uri.EscapeDataString(round.Name)}"
                    + $"&endpoint={Uri.EscapeDataString(probes.Address.Label)}",
        };
    }

    /// <summary>
    /// Lists each member once, with the leader last, by its probed address or else an advertised one. The list is empty unless every member
    /// has an address, because the reader would not notice an omitted member.
    /// </summary>
    private static List<RunbookMember> Ordered(Round round)
    {
        var view = round.View;
        if (view.Leader is not { } leader || view.MemberList is not { } list)
        {
            return [];
        }

        var probed = round.Endpoints.Select(e => e.Probes).Where(p => p.Kind is null or EndpointKind.Member)
            .ToLookup(p => view.MemberAt(p)?.Id, p => Address(p.Address));
        var members = list.OrderBy(m => m.Id == leader.MemberId).Select(m => new RunbookMember(
            probed[m.Id].FirstOrDefault() ?? m.ClientUrls.FirstOrDefault(url => !EndpointAddress.LeadsBack(url)) ?? "",
            m.Name,
            m.Id == leader.MemberId)).ToList();
        return members.TrueForAll(m => m.Address.Length > 0) && members.Exists(m => m.Leads) ? members : [];
    }

    private static bool IsCalm(Round round, EndpointVerdict? concerned) => concerned is null ? round.IsHealthy
        : concerned.IsHealthy
            && round.Findings.All(f => f.Level == Severity.Info || f.Endpoint != concerned.Label);

    // Without a scheme, etcdctl uses TLS only if it is given a certificate.
    private static string Address(EndpointAddress address) => address.IsTls ? address.ToString() : address.Authority;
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

    /// <summary>The URL of the member's metrics, or null if it is unknown.</summary>
    public string? Metrics { get; init; }
}

/// <summary>A member, its client address and whether it is the leader. The property names are JSON fields.</summary>
internal sealed record RunbookMember(string Address, string Name, bool Leads);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(RunbookFacts))]
internal sealed partial class RunbookJsonContext : JsonSerializerContext;
