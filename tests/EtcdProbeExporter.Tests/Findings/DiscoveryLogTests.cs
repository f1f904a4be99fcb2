using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the exact log lines for discovery, and that exceeding the discovery limit is logged once.</summary>
public sealed class DiscoveryLogTests : IDisposable
{
    private readonly RecordingLoggerFactory _logger = new();
    private readonly RoundLog _log;

    public DiscoveryLogTests() => _log = new RoundLog("prod", _logger);

    public void Dispose() => _logger.Dispose();

    [Fact]
    public void Each_endpoint_that_goes_or_comes_has_its_line()
    {
        Lines(found: ["m2", "m3"], gone: ["m1"]).Should().Equal(
            "level=info msg=\"endpoint removed; no longer in the member list\" logger=Discovery endpoint=m1:2379 cluster=prod",
            "level=info msg=\"endpoint discovered\" logger=Discovery endpoint=m2:2379 cluster=prod",
            "level=info msg=\"endpoint discovered\" logger=Discovery endpoint=m3:2379 cluster=prod");
        Lines([], []).Should().BeEmpty();
    }

    [Fact]
    public void A_list_that_is_too_long_is_told_when_it_becomes_so()
    {
        Lines([], [], left: 5).Should().Equal(
            "level=warn msg=\"discovery limit reached; some members are not probed\" logger=Discovery cluster=prod most=32 left=5");
        Lines([], [], left: 6).Should().BeEmpty();
        Lines([], []).Should().BeEmpty();
        Lines([], [], left: 1).Should().Equal(
            "level=warn msg=\"discovery limit reached; some members are not probed\" logger=Discovery cluster=prod most=32 left=1");
    }

    private List<string> Lines(string[] found, string[] gone, int left = 0)
    {
        _logger.Entries.Clear();
        _log.Write(new DiscoveryChanges([.. found.Select(Address)], [.. gone.Select(Address)], left));
        return [.. _logger.Lines];
    }

    private static EndpointAddress Address(string host) => new("http", host, 2379);
}
