using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Monitoring;

/// <summary>Tests the exact log lines for discovery, and that exceeding the discovery limit is logged once.</summary>
public sealed class DiscoveryLogTests : IDisposable
{
    private readonly RecordingLoggerFactory _logger = new();
    private readonly StateChangeLogger _log;

    public DiscoveryLogTests() => _log = new StateChangeLogger("prod", _logger);

    public void Dispose() => _logger.Dispose();

    [Fact]
    public void Each_added_or_removed_endpoint_is_logged()
    {
        WriteAndCapture(added: ["m2", "m3"], removed: ["m1"]).Should().Equal(
            "level=info msg=\"endpoint removed; no longer in the member list\" logger=Discovery endpoint=m1:2379 cluster=prod",
            "level=info msg=\"endpoint discovered\" logger=Discovery endpoint=m2:2379 cluster=prod",
            "level=info msg=\"endpoint discovered\" logger=Discovery endpoint=m3:2379 cluster=prod");
        WriteAndCapture([], []).Should().BeEmpty();
    }

    [Fact]
    public void Endpoint_whose_address_does_not_work_is_logged_with_that_reason()
    {
        _log.Write(new DiscoveryChanges([], [CreateAddress("m1")], 0) { Unreachable = [CreateAddress("m1")] });

        _logger.Lines.Should().Equal(
            "level=info msg=\"endpoint removed; its address does not work from here\" logger=Discovery endpoint=m1:2379 cluster=prod");
    }

    [Fact]
    public void Discovery_limit_is_logged_once_each_time_it_is_exceeded()
    {
        WriteAndCapture([], [], overLimit: 5).Should().Equal(
            "level=warn msg=\"discovery limit reached; some members are not probed\" logger=Discovery cluster=prod most=32 left=5");
        WriteAndCapture([], [], overLimit: 6).Should().BeEmpty();
        WriteAndCapture([], []).Should().BeEmpty();
        WriteAndCapture([], [], overLimit: 1).Should().Equal(
            "level=warn msg=\"discovery limit reached; some members are not probed\" logger=Discovery cluster=prod most=32 left=1");
    }

    private List<string> WriteAndCapture(string[] added, string[] removed, int overLimit = 0)
    {
        _logger.Entries.Clear();
        _log.Write(new DiscoveryChanges([.. added.Select(CreateAddress)], [.. removed.Select(CreateAddress)], overLimit));
        return [.. _logger.Lines];
    }

    private static EndpointAddress CreateAddress(string host) => new("http", host, 2379);
}
