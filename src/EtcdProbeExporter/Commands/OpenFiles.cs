namespace EtcdProbeExporter.Commands;

/// <summary>
/// Whether the limit of open files (RLIMIT_NOFILE) is enough. Where it is not, everything fails in the strangest places, the runtime's own
/// attempt to print its error included. Pure.
/// </summary>
internal static class OpenFiles
{
    /// <summary>The runtime has some 160 open once it probes (assemblies, pipes, epoll), some scrapers and readers come on top.</summary>
    private const int OfTheProcess = 200;

    /// <summary>
    /// The connection that is probed on, a fresh one that replaces it, a name lookup, and one for the member's own metrics.
    /// </summary>
    private const int OfAnEndpoint = 4;

    /// <summary>Null: it is enough, or unknown.</summary>
    public static string? Objection(double? limit, int endpoints)
    {
        var needed = OfTheProcess + (OfAnEndpoint * endpoints);
        return limit < needed
            ? $"the open file limit is {limit}, but probing {endpoints} {(endpoints == 1 ? "endpoint" : "endpoints")} needs about "
                + $"{needed}; raise LimitNOFILE (systemd) or ulimit -n"
            : null;
    }
}
