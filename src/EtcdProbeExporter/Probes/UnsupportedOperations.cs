using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// What the server behind an endpoint does not have of etcd's API, by its own word: kine has no transaction of
/// <see cref="WriteMode.Commit"/>, in no release. That is no failure: it is left out, and asked for once more on each new connection,
/// because the server may be a newer one by then. Safe for use by many threads.
/// </summary>
internal sealed partial class UnsupportedOperations(string endpoint, ClusterContext cluster, ServerRecognition server)
{
    private readonly ILogger _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Probing);
    private readonly Lock _lock = new();
    private readonly HashSet<ProbeOperation> _told = [];
    private volatile IReadOnlyList<UnsupportedOperation> _all = []; // replaced as a whole, never changed

    public IReadOnlyList<UnsupportedOperation> All => _all;

    /// <summary>As far as is known.</summary>
    public bool Has(ProbeOperation operation) => Find(operation) is null && !IsAgainstItsKind(operation);

    /// <summary>It has it, or may have it by now.</summary>
    public bool IsDue(ProbeOperation operation) => Find(operation)?.MayHaveCome ?? !IsAgainstItsKind(operation);

    /// <summary>The server at the end of a new connection may have more.</summary>
    public void Connected(ConnectAttempt attempt)
    {
        lock (_lock)
        {
            _all = attempt.FailedPhase is null ? [.. _all.Select(u => u with { MayHaveCome = true })] : _all;
        }
    }

    /// <summary>Takes note of how a call ended, and returns that; what it does not have is no failure from then on.</summary>
    public ProbeResult Heard(ProbeOperation operation, ProbeResult result)
    {
        // A server that has nothing at all is not etcd, and nothing like it: that is a failure. Before a put it has shown more.
        if (result.IsUnsupported && (operation == ProbeOperation.Put || server.Kind is not null))
        {
            if (!IsAgainstItsKind(operation))
            {
                Leave(new UnsupportedOperation(
                    operation, result.Detail, operation == ProbeOperation.Put && cluster.Probe.Write == WriteMode.Commit));
            }

            return result;
        }

        if (result.Succeeded && Find(operation) is not null)
        {
            lock (_lock)
            {
                _all = [.. _all.Where(u => u.Operation != operation)];
            }
        }

        return result with { IsUnsupported = false };
    }

    private void Leave(UnsupportedOperation missing)
    {
        bool isNews;
        lock (_lock)
        {
            _all = [.. _all.Where(u => u.Operation != missing.Operation), missing];
            isNews = _told.Add(missing.Operation);
        }

        if (isNews)
        {
            Log.Unsupported(_logger, endpoint, cluster.Name, $"the endpoint {missing.Explain()}");
        }
    }

    /// <summary>kine has no local reads, in no release, and nothing is to be said of that.</summary>
    private bool IsAgainstItsKind(ProbeOperation operation) =>
        operation == ProbeOperation.GetLocal && server.Kind == EndpointKind.Compatible;

    private UnsupportedOperation? Find(ProbeOperation operation)
    {
        var all = _all;
        for (var i = 0; i < all.Count; i++) // asked several times a round: nothing is allocated for it
        {
            if (all[i].Operation == operation)
            {
                return all[i];
            }
        }

        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(117, LogLevel.Information, "operation not supported by the server")]
        public static partial void Unsupported(ILogger logger, string endpoint, string cluster, string explanation);
    }
}

/// <summary>Something that a server does not have.</summary>
/// <param name="Why">In its own words.</param>
/// <param name="IsTransaction">It is the transaction of <see cref="WriteMode.Commit"/> that it does not have; it may have a put.</param>
internal sealed record UnsupportedOperation(ProbeOperation Operation, string Why, bool IsTransaction)
{
    /// <summary>A connection was opened since it said so.</summary>
    public bool MayHaveCome { get; init; }

    /// <summary>What follows, for people; goes on after the name of the server.</summary>
    public string Explain() => IsTransaction
        ? $"does not support the transaction used by write mode commit (\"{Why}\"). Writes are not probed on this endpoint, "
            + "so its health is based on the other probes. Try write mode put"
        : $"does not support {Operation.Label()} (\"{Why}\"). The operation is not probed on this endpoint, "
            + "so its health is based on the other probes";
}
