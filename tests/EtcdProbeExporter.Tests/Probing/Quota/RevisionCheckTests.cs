using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Probing.Quota;

/// <summary>Tests the limit on the probes' old revisions against a model of etcd. The integration tests cover real members.</summary>
public sealed class RevisionCheckTests : IAsyncLifetime
{
    private const string ClusterKey = "/etcd-probe/cluster";

    /// <summary>The growth of etcd's database for each default put, as <c>PausedPutsTests</c> measures it.</summary>
    private const long BytesPerPut = 176;

    /// <summary>A number of puts that clearly exceeds a tenth of the default quota.</summary>
    private const long TooMany = 1_500_000;

    private readonly ManualTimeProvider _time = new();
    private readonly SimulatedKeyspace _keys = new();
    private RecordingServer _server = null!;
    private EndpointContext _endpoint = null!;
    private RevisionCheck _check = null!;
    private long _statusQuota = DatabaseQuota.Default;
    private int _putCount;

    public async ValueTask InitializeAsync()
    {
        _server = await RecordingServer.StartAsync(_time);
        _server.Handlers["Status"] = _ => new StatusResponse { Header = _keys.Header, DbSizeQuota = _statusQuota };
        _server.Handlers["Range"] = request => _keys.Range(RangeRequest.Parser.ParseFrom(request.Message));
        _server.Handlers["Txn"] = _ => new TxnResponse { Header = _keys.Header };
        _server.Handlers["Put"] = _ =>
        {
            _putCount++;
            return new PutResponse { Header = _keys.Header };
        };
    }

    /// <summary>Three exporters probe three members and restart weekly. A check every 12 hours stands in for one every 50s.</summary>
    [Theory]
    [InlineData(null)]
    [InlineData(100)]
    public async Task Year_without_regular_compaction_stays_near_a_tenth_of_the_quota(int? compactedOnDay)
    {
        const long PutsPerKeyAndStep = 3 * 12 * 3600 / 5;
        string[] keys = [ClusterKey, .. Enumerable.Range(1, 3).Select(i => $"/etcd-probe/endpoint/10.0.0.{i}:2379")];
        var peakBytes = 0L;
        for (var step = 0; step < 2 * 365; step++)
        {
            if (step % 14 == 0)
            {
                await StartExporterAsync();
            }

            _keys.CompactRevision = step == 2 * compactedOnDay ? _keys.Revision : _keys.CompactRevision;
            if (await CheckAndPutAsync())
            {
                Array.ForEach(keys, key => _keys.Put(key, PutsPerKeyAndStep));
            }

            peakBytes = Math.Max(peakBytes, (_keys.Revision - _keys.CompactRevision) * BytesPerPut);
        }

        ((double)peakBytes / DatabaseQuota.Default).Should().BeInRange(0.09, 0.115);
        ((double)(_keys.Revision - _keys.CompactRevision) * BytesPerPut / DatabaseQuota.Default).Should().BeGreaterThan(0.09);
    }

    [Fact]
    public async Task Old_and_busy_cluster_that_compacts_keeps_its_puts_and_is_searched_once()
    {
        _keys.Put(ClusterKey, 100 * TooMany);
        _keys.CompactRevision = _keys.Revision;
        _keys.Put(ClusterKey, 1000);
        Array.ForEach(["/registry/pods/a", "/etcd-probe/data"], key => _keys.Put(key, 100 * TooMany));
        await StartExporterAsync();

        (await CheckAndPutAsync()).Should().BeTrue();
        var reads = CountReads();
        (await CheckAndPutAsync()).Should().BeTrue();

        reads.Should().BeLessThan(40);
        (CountReads() - reads).Should().Be(2);
    }

    [Fact]
    public async Task Keys_of_former_endpoints_count()
    {
        Enumerable.Range(0, 50).ToList().ForEach(i => _keys.Put($"/etcd-probe/endpoint/10.0.0.{i}:2379", TooMany / 50));
        await StartExporterAsync();

        (await CheckAndPutAsync()).Should().BeFalse();
    }

    [Fact]
    public async Task Puts_resume_only_after_a_compaction_that_removes_enough()
    {
        _keys.Put(ClusterKey, 2 * TooMany);
        await StartExporterAsync();
        (await CheckAndPutAsync()).Should().BeFalse();
        _endpoint.Writes.ExcessRevisions!.Revisions.CompactRevision.Should().BeNull();

        _keys.CompactRevision = 123_456;
        (await CheckAndPutAsync()).Should().BeFalse();
        _endpoint.Writes.ExcessRevisions!.Revisions.CompactRevision.Should().Be(123_456);

        _keys.Delete(ClusterKey);
        (await CheckAndPutAsync()).Should().BeFalse("a delete frees no space");

        _keys.CompactRevision = _keys.Revision;
        (await CheckAndPutAsync()).Should().BeTrue();
        _endpoint.Writes.ExcessRevisions.Should().BeNull();
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(TooMany, false)]
    public async Task Failed_checks_keep_the_mode(long puts, bool isPutting)
    {
        _keys.Put(ClusterKey, puts);
        await StartExporterAsync();
        (await CheckAndPutAsync()).Should().Be(isPutting);

        _keys.ReadError = EtcdErrors.NoLeader;
        _time.Advance(TimeSpan.FromHours(1));

        (await CheckAndPutAsync()).Should().Be(isPutting);
    }

    [Fact]
    public async Task Puts_wait_at_most_half_a_minute_for_the_first_decision()
    {
        _keys.ReadError = EtcdErrors.PermissionDenied;
        await StartExporterAsync();
        (await CheckAndPutAsync()).Should().BeFalse();

        _time.Advance(TimeSpan.FromSeconds(30));

        (await CheckAndPutAsync()).Should().BeTrue();
        _endpoint.Writes.ExcessRevisions.Should().BeNull();
    }

    [Theory]
    [InlineData(8L << 30, TooMany, true)]
    [InlineData(100L << 20, TooMany / 10, false)]
    [InlineData(null, TooMany, false)]
    [InlineData(null, TooMany / 10, true)]
    public async Task Decision_waits_for_the_quota_in_the_member_metrics(long? quota, long puts, bool isPutting)
    {
        _statusQuota = 0;
        _keys.Put(ClusterKey, puts);
        await StartExporterAsync();
        (await CheckAndPutAsync()).Should().BeFalse();
        _endpoint.Writes.ExcessRevisions.Should().BeNull("nothing is reported before the quota is known");

        _endpoint.Cluster.MemberMetrics.Add(
            _endpoint.Address.Label, new MemberMetricsSample(_time.Now(), false, 0) { QuotaBytes = quota });
        (await CheckAndPutAsync()).Should().Be(isPutting);

        _time.Advance(TimeSpan.FromHours(1));
        (await CheckAndPutAsync()).Should().Be(isPutting, "the quota is remembered while no sample arrives");
    }

    [Fact]
    public async Task Server_without_member_IDs_is_not_checked()
    {
        _server.Handlers["Status"] = _ => new StatusResponse { Header = new ResponseHeader() };
        await StartExporterAsync();

        await _check.CheckAsync(default);

        CountReads().Should().Be(0);
    }

    public async ValueTask DisposeAsync()
    {
        _endpoint.Dispose();
        await _server.DisposeAsync();
    }

    private int CountReads() => _server.Methods.Count(method => method == "Range");

    private async Task StartExporterAsync()
    {
        _endpoint?.Dispose();
        var cluster = TestDependencies.CreateClusterContext(ClusterConfiguration.Default, _time);
        _endpoint = TestDependencies.CreateEndpointContext(cluster, EndpointAddress.Parse(_server.Address.Authority, false).Address);
        cluster.MemberMetrics.Register(_endpoint.Address.Label);
        _check = new RevisionCheck(cluster, _endpoint.Writes, () => [_endpoint]);
        _endpoint.Writes.BeginStartupHold();
        await SendAsync(ProbeOperation.Status);
    }

    /// <summary>Runs a check and a write probe, and returns whether the probe sent a put.</summary>
    private async Task<bool> CheckAndPutAsync()
    {
        var before = _putCount;
        await _check.CheckAsync(default);
        (await SendAsync(ProbeOperation.Put)).Succeeded.Should().BeTrue();
        return _putCount > before;
    }

    private Task<ProbeResult> SendAsync(ProbeOperation operation) =>
        _endpoint.Connection.UseAsync(client => _endpoint.Requests.SendAsync(operation, client, TimeSpan.FromSeconds(5), default));
}
