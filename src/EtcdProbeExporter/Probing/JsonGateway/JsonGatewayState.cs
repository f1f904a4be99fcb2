using System.Collections.Immutable;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Probing.JsonGateway;

/// <summary>The JSON gateways of a cluster at one evaluation.</summary>
/// <param name="IsProbed">False if probe.json_gateway is false.</param>
internal sealed record JsonGatewayState(bool IsProbed)
{
    /// <summary>Whether the latest read through some endpoint's gateway succeeded.</summary>
    public bool IsAnyWorking { get; private init; }

    /// <summary>The endpoints whose gateway fails while gRPC works.</summary>
    public IReadOnlyList<FailingJsonGateway> Failing { get; private init; } = [];

    /// <summary>The same as <see cref="Failing"/> by label, but a failure stays while its endpoint has no result.</summary>
    public IReadOnlyDictionary<string, FailingJsonGateway> LastFailures { get; private init; } =
        ImmutableDictionary<string, FailingJsonGateway>.Empty;

    /// <summary>The labels of the endpoints whose gateway has ever worked, and the minor release that they last did so on.</summary>
    private ImmutableDictionary<string, Version?> Worked { get; init; } = [];

    public IEnumerable<FailingJsonGateway> Problems => Failing.Where(gateway => gateway.IsProblem);

    /// <summary>Whether a gateway is a problem, none works, and the failure does not depend on the exporter's own certificate.</summary>
    public bool IsOutage => !IsAnyWorking && Problems.Any(gateway =>
        gateway.Expectation == JsonGatewayExpectation.Configured || gateway.Failure.Kind != JsonGatewayFailureKind.CommonName);

    /// <summary>Returns the gateways at the next evaluation.</summary>
    /// <param name="setting">The value of probe.json_gateway, or null if it is not set.</param>
    public JsonGatewayState Update(ClusterState state, bool? setting)
    {
        if (setting == false)
        {
            return new JsonGatewayState(IsProbed: false); // This forgets the gateways, so that one can be removed on purpose.
        }

        var worked = Worked;
        List<EndpointHealth> working = [.. state.Endpoints.Where(endpoint => FindResult(endpoint) is { Failure: null })];
        foreach (var endpoint in working)
        {
            worked = worked.SetItem(endpoint.Label, FindMinorRelease(endpoint) ?? worked.GetValueOrDefault(endpoint.Label));
        }

        List<FailingJsonGateway> failing = [];
        Dictionary<string, FailingJsonGateway> lastFailures = [];
        foreach (var endpoint in state.Endpoints)
        {
            var result = FindResult(endpoint);
            if (result?.Failure is { } failure)
            {
                var gateway = new FailingJsonGateway(endpoint, failure, GetExpectation(endpoint, state, setting, worked));
                failing.Add(gateway);
                lastFailures.Add(endpoint.Label, gateway);
            }
            else if (result is null && LastFailures.TryGetValue(endpoint.Label, out var last))
            {
                lastFailures.Add(endpoint.Label, last);
            }
        }

        return new JsonGatewayState(IsProbed: true)
        {
            IsAnyWorking = working.Count > 0,
            Failing = failing,
            LastFailures = lastFailures,
            Worked = worked,
        };
    }

    /// <summary>Returns the endpoint's current result, or null if it has none or belongs to another cluster.</summary>
    public static JsonGatewayResult? FindResult(EndpointHealth endpoint) =>
        endpoint.State == EndpointState.Foreign ? null : endpoint.Probes.OptionalResults.Find<JsonGatewayResult>();

    private static JsonGatewayExpectation GetExpectation(
        EndpointHealth endpoint, ClusterState state, bool? setting, ImmutableDictionary<string, Version?> worked)
    {
        if (setting == true)
        {
            return JsonGatewayExpectation.Configured;
        }

        if (worked.Count == 0)
        {
            return JsonGatewayExpectation.Unknown;
        }

        if (worked.ContainsKey(endpoint.Label))
        {
            return JsonGatewayExpectation.Observed;
        }

        return MayBeLoadBalancer(endpoint, state) || IsOlderThanAll(endpoint, worked.Values)
            ? JsonGatewayExpectation.No
            : JsonGatewayExpectation.Observed;
    }

    /// <summary>An upgrade can add the gateway: with --config-file, it is off by default on etcd 3.4 and on by default on 3.5.</summary>
    private static bool IsOlderThanAll(EndpointHealth endpoint, IEnumerable<Version?> releases) =>
        FindMinorRelease(endpoint) is { } own && releases.All(release => release is not null && own < release);

    private static Version? FindMinorRelease(EndpointHealth endpoint) =>
        endpoint.Probes.Status is { } status && EtcdVersion.Parse(status.Version) is { } release
            ? UpgradeTarget.ToMinorVersion(release)
            : null;

    /// <summary>A load balancer looks like another address of one member until it has reached a second member.</summary>
    private static bool MayBeLoadBalancer(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint.Probes.Kind == EndpointKind.Gateway)
        {
            return true;
        }

        if (IsMemberAddress(endpoint))
        {
            return false;
        }

        // Discovery adds no second address for the member behind a configured one. If no endpoint has an advertised address, the user
        // has likely listed every member under another name.
        return (state.UsesDiscovery && state.Endpoints.Any(IsMemberAddress) && !IsLocalMemberPort(endpoint.Probes.Address, state))
            || state.Endpoints.Any(other => other.Label != endpoint.Label && other.LastMemberId == endpoint.LastMemberId);

        bool IsMemberAddress(EndpointHealth other) => ClusterMember.IsOwnAddress(other.Probes.Address.Authority, state.View.MemberList);
    }

    /// <summary>A member usually listens on its advertised port of the loopback address too, which is the default endpoint.</summary>
    private static bool IsLocalMemberPort(EndpointAddress address, ClusterState state)
    {
        var advertised = state.View.MemberList?.SelectMany(member => member.ClientUrls) ?? [];
        return address.IsLoopback && advertised.Any(url => Uri.TryCreate(url, UriKind.Absolute, out var uri) && uri.Port == address.Port);
    }
}

internal sealed record FailingJsonGateway(EndpointHealth Endpoint, JsonGatewayFailure Failure, JsonGatewayExpectation Expectation)
{
    /// <summary>Whether the gateway is expected to work. Otherwise, its failure is only a notice.</summary>
    public bool IsProblem => Expectation is JsonGatewayExpectation.Configured or JsonGatewayExpectation.Observed;
}

/// <summary>Whether a failing gateway is expected to work, and why. The names are values of the <c>expected</c> label.</summary>
internal enum JsonGatewayExpectation
{
    /// <summary>probe.json_gateway is true.</summary>
    Configured,

    /// <summary>It has worked on this endpoint or on another member.</summary>
    Observed,

    /// <summary>No gateway of the cluster has worked since the exporter started. Prometheus may remember one that did.</summary>
    Unknown,

    /// <summary>It has never worked on this endpoint, which runs an older release or may be a load balancer for gRPC only.</summary>
    No,
}
