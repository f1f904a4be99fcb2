namespace EtcdProbeExporter.Cli;

/// <summary>
/// Checks whether the open file limit (RLIMIT_NOFILE) is high enough. A limit that is too low causes failures in unexpected places, and can
/// even prevent the runtime from printing the error.
/// </summary>
internal static class OpenFileLimit
{
    /// <summary>The runtime uses about 160 descriptors while probing (assemblies, pipes, epoll). The rest are for HTTP clients.</summary>
    private const int BaseDescriptors = 200;

    /// <summary>
    /// Each endpoint needs descriptors for its probe connection, a replacement connection, a DNS lookup and a metrics fetch.
    /// </summary>
    private const int DescriptorsPerEndpoint = 4;

    /// <summary>Returns an error message, or null if the limit is sufficient or unknown.</summary>
    public static string? Validate(double? limit, int endpoints)
    {
        var needed = BaseDescriptors + (DescriptorsPerEndpoint * endpoints);
        if (limit is not null && limit < needed)
        {
            var noun = endpoints == 1 ? "endpoint" : "endpoints";
            return $"the open file limit is {limit}, but probing {endpoints} {noun} needs about {needed}; raise LimitNOFILE (systemd) or ulimit -n";
        }

        return null;
    }
}
