using System.Threading.Channels;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd;
using Etcdserverpb;
using Google.Protobuf;
using Mvccpb;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Tests which events a newly opened watch expects. The integration tests cover delivery by real members.</summary>
public sealed class WatchProbeTests : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private readonly ManualTime _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Channel<IMessage> _said = Channel.CreateUnbounded<IMessage>();
    private readonly List<ProbeResult> _results = [];
    private RecordingPeer _peer = null!;
    private WatchProbe _probe = null!;

    public async Task InitializeAsync()
    {
        _peer = await RecordingPeer.StartAsync(_time);
        _peer.Answers["Watch"] = _ => _said.Reader.ReadAllAsync();
        var state = new OperationState(ProbeOperation.Watch, e => _results.Add(((ProbeEvent.Finished)e).Result), _time);
        var pace = new ProbeConfiguration { Timeout = Timeout };
        _probe = new WatchProbe(ByteString.CopyFromUtf8("key"), pace, state, TestParts.Part(TestParts.Errors()), _time);
        _ = _probe.WatchAsync(_peer.Client, _stop.Token);
    }

    [Theory]
    [InlineData(40, false)]
    [InlineData(41, true)]
    public async Task Of_a_put_from_before_the_watch_no_event_is_due(long put, bool due)
    {
        Expect(put);
        Say(created: true, revision: 40);
        Say(created: false, revision: 42, @event: 42);
        Expect(42);
        await Condition.EventuallyAsync(() => _results.Count == 1, "event 42 and all earlier responses have been read");

        _time.Advance(Timeout);
        _probe.Expire(put);
        Expect(put); // The same applies if the put is acknowledged after the watch has opened.
        _probe.Expire(put);

        _results.Select(r => r.Failure).Should().Equal(due ? [null, FailureReason.Timeout, FailureReason.Timeout] : [null]);
    }

    [Fact]
    public async Task A_watch_that_names_no_revision_begins_with_its_first_event()
    {
        Expect(41);
        Say(created: true, revision: 0); // A gRPC proxy reports no revision.
        Say(created: false, revision: 42, @event: 42);
        Expect(42);
        await Condition.EventuallyAsync(() => _results.Count > 0, "the event arrives");

        _probe.Expire(41);

        _results.Should().ContainSingle().Which.Succeeded.Should().BeTrue();
    }

    [Fact]
    public void A_watch_that_never_brings_anything_fails()
    {
        Expect(41);
        Say(created: true, revision: 0);

        _time.Advance(Timeout);
        _probe.Expire(41);

        _results.Should().ContainSingle().Which.Succeeded.Should().BeFalse();
    }

    [Fact]
    public async Task An_event_that_is_late_counts_once()
    {
        Say(created: true, revision: 40);
        Expect(41);
        _probe.Expire(41);

        Say(created: false, revision: 41, @event: 41);
        Say(created: false, revision: 42, @event: 42);
        Expect(42);
        await Condition.EventuallyAsync(() => _results.Count == 2, "the next event arrives");

        _results.Select(r => r.Succeeded).Should().Equal(false, true);
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await _peer.DisposeAsync();
    }

    public void Dispose() => _stop.Dispose();

    private void Expect(long revision) => _probe.Expect(revision, _time.Now());

    private void Say(bool created, long revision, long? @event = null)
    {
        var message = new WatchResponse { Created = created, Header = new ResponseHeader { Revision = revision } };
        if (@event is { } at)
        {
            message.Events.Add(new Event { Kv = new KeyValue { ModRevision = at } });
        }

        _said.Writer.TryWrite(message).Should().BeTrue();
    }
}
