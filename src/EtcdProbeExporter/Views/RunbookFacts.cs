using System.Text.Json.Serialization;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>
/// What is known of the cluster that a runbook is opened for: by flags and files alone, or by an exporter that watches it. The latter
/// serves it as <c>/runbooks/NAME.json</c>, for the verb <c>runbook</c> elsewhere. Never a secret. Pure.
/// </summary>
internal sealed record RunbookFacts
{
    private const int MostNames = 10;

    /// <summary>Null: it is not known which one is meant.</summary>
    public string? Cluster { get; init; }

    /// <summary>Which it could be, then.</summary>
    public IReadOnlyList<string> Choices { get => field ?? []; init; } = [];

    /// <summary>Every endpoint, as etcdctl takes it.</summary>
    public IReadOnlyList<string> Endpoints { get => field ?? []; init; } = [];

    /// <summary>One that answers, as far as that is known, with the newest data: for a snapshot.</summary>
    public string? One { get; init; }

    /// <summary>The one that is concerned; null: none, or not known.</summary>
    public RunbookEndpoint? Concerned { get; init; }

    /// <summary>Members in the order in which to do what stops each for a while: the leader last. Empty: it is not known who
    /// leads.</summary>
    public IReadOnlyList<RunbookMember> Order { get => field ?? []; init; } = [];

    /// <summary>All members with their peer URLs, as etcd's flag takes them; null: not known.</summary>
    public string? InitialCluster { get; init; }

    /// <summary>The paths that follow are those of the exporter's machine.</summary>
    public bool HasForeignPaths { get; init; }

    public string? CaFile { get; init; }

    public string? CertFile { get; init; }

    public string? KeyFile { get; init; }

    public bool InsecureSkipVerify { get; init; }

    /// <summary>The cluster asks who one is.</summary>
    public bool HasUsers { get; init; }

    /// <summary>Where the reader reaches the exporter that knows this; null: there is none.</summary>
    public string? Exporter { get; init; }

    /// <summary>What is wrong now by the alert of this runbook; null: nothing, or it is not known.</summary>
    public string? Wrong { get; init; }

    /// <summary>What to do first about that.</summary>
    public string? DoNow { get; init; }

    /// <summary>Said before anything is done: an alert may be over when its runbook is opened. Null: something is wrong, or nothing is
    /// known.</summary>
    public string? Notice { get; init; }

    /// <summary>What the configuration says.</summary>
    /// <param name="cluster">Of which; without a name and endpoints where it is not known.</param>
    /// <param name="endpoint">The one that is concerned; null: none, or not known.</param>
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

    /// <summary>What an exporter has seen.</summary>
    /// <param name="configuration">Of the same cluster; null: not known.</param>
    /// <param name="endpoint">The label of the one that is concerned; null: none, or not known.</param>
    /// <param name="exporter">Under which address the reader reaches us; null: not known.</param>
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

    /// <summary>Names to choose from; a fleet may have hundreds.</summary>
    public static string Some(IReadOnlyList<string> names) =>
        names.Count > MostNames ? $"{string.Join(", ", names.Take(MostNames))} and {names.Count - MostNames} more" : Wording.List(names);

    /// <summary>The same with the paths of credentials that the cluster is configured with here.</summary>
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

            // Through the exporter: it has the certificate that the member may ask for.
            Metrics = exporter is null ? null
                : $"{exporter.ToString().TrimEnd('/')}/etcd/metrics?cluster={Uri.EscapeDataString(round.Name)}"
                    + $"&endpoint={Uri.EscapeDataString(probes.Address.Label)}",
        };
    }

    /// <summary>Each member of the list once, by an address that is probed or else one that it advertises. Nothing unless all have one:
    /// a member left out would not be missed.</summary>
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

    // Without a scheme etcdctl takes TLS only where it is given a certificate.
    private static string Address(EndpointAddress address) => address.IsTls ? address.ToString() : address.Authority;
}

/// <summary>The endpoint that a runbook is opened for.</summary>
internal sealed record RunbookEndpoint
{
    /// <summary>The label <c>etcd_endpoint</c>.</summary>
    public required string Label { get; init; }

    /// <summary>As etcdctl takes it.</summary>
    public required string Address { get; init; }

    /// <summary>Its host, as people call it.</summary>
    public required string Node { get; init; }

    /// <summary>Name of the member behind it; empty where that is not known or says nothing.</summary>
    public required string Member { get; init; }

    /// <summary>Where the metrics of that member are; null: not known.</summary>
    public string? Metrics { get; init; }
}

/// <summary>A member, and where it is reached.</summary>
internal sealed record RunbookMember(string Address, string Name, bool Leads);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(RunbookFacts))]
internal sealed partial class RunbookJsonContext : JsonSerializerContext;
