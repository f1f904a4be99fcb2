using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class RotatingLinkTests : IDisposable
{
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(6);

    private readonly ManualTime _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<EtcdClient> _proved = [];
    private string? _objection;

    [Fact]
    public async Task A_connection_is_replaced_when_it_is_old_and_not_before()
    {
        using var link = Start();
        var first = await ClientAsync(link);

        await AdvanceAsync(TimeSpan.FromMinutes(9));
        (await ClientAsync(link)).Should().BeSameAs(first);
        await AdvanceAsync(TimeSpan.FromMinutes(3));

        await Condition.EventuallyAsync(() => _proved.Count == 1, "a new connection is validated");
        (await ClientAsync(link)).Should().BeSameAs(_proved[0]).And.NotBeSameAs(first);
    }

    [Fact]
    public async Task One_that_does_not_prove_itself_replaces_nothing_and_is_tried_again()
    {
        using var link = Start();
        var first = await ClientAsync(link);
        _objection = "no handshake";

        await AdvanceAsync(TimeSpan.FromMinutes(14));
        _proved.Should().HaveCountGreaterThan(1);
        (await ClientAsync(link)).Should().BeSameAs(first);

        _objection = null;
        await AdvanceAsync(TimeSpan.FromMinutes(2));
        (await ClientAsync(link)).Should().BeSameAs(_proved[^1]).And.NotBeSameAs(first);
    }

    [Fact]
    public async Task Calls_on_a_link_that_is_gone_fail_as_values()
    {
        var link = Start();
        await _stop.CancelAsync();
        link.Dispose();

        var answer = await link.UseAsync(client => client.StatusAsync(TimeSpan.FromSeconds(5), CancellationToken.None));

        answer.IsOk.Should().BeFalse();
    }

    public void Dispose() => _stop.Dispose();

    private static Task<EtcdClient> ClientAsync(RotatingLink link) => link.UseAsync(Task.FromResult);

    private RotatingLink Start()
    {
        var cluster = new ClusterConfiguration { Name = "c", Endpoints = [new EndpointAddress("http", "127.0.0.1", 1)] };
        var context = TestParts.Context(cluster, _time);
        var link = new RotatingLink(cluster.Endpoints[0], context, static _ => { });
        var loops = new LoopGroup(_time);
        loops.Repeat(TestParts.Part(TestParts.Errors()), token => link.LookAsync(ProveAsync, token));
        _ = loops.RunAsync(_stop.Token);
        return link;
    }

    private Task<string?> ProveAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        _proved.Add(client);
        return Task.FromResult(_objection);
    }

    /// <summary>Advances the clock in steps, waiting for the loop to become idle before each one.</summary>
    private async Task AdvanceAsync(TimeSpan by)
    {
        for (var left = by; left > TimeSpan.Zero; left -= Look)
        {
            await Condition.EventuallyAsync(() => _time.Waiting > 0, "the loop waits");
            _time.Advance(Look);
        }

        await Condition.EventuallyAsync(() => _time.Waiting > 0, "the loop waits");
    }
}
