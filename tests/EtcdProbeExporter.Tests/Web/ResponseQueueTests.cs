using System.IO.Compression;
using System.Text;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Pipe = System.IO.Pipelines.Pipe;

namespace EtcdProbeExporter.Tests.Web;

public sealed class ResponseQueueTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly ResponseQueue _queue = new(maxPause: TimeSpan.FromSeconds(1));
    private readonly ServiceProvider _services;
    private int _renderCount;

    public ResponseQueueTests() =>
        _services = new ServiceCollection().AddLogging().AddSingleton<TimeProvider>(_time).AddEtcdProbeCore().BuildServiceProvider();

    public void Dispose() => _services.Dispose();

    /// <summary>With one CPU, the pool has one thread, so rendering on that thread would delay every etcd response.</summary>
    [Fact]
    public async Task Rendering_does_not_run_on_the_thread_pool()
    {
        bool? isInPool = null;

        await Task.Run(() => GetAsync("a", () => isInPool = Thread.CurrentThread.IsThreadPoolThread));

        isInPool.Should().BeFalse();
    }

    [Fact]
    public async Task Waiting_requests_share_a_response_only_if_it_has_their_key_and_began_after_they_arrived()
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var finish = new ManualResetEventSlim();
        var first = GetAsync("a", () =>
        {
            started.SetResult();
            finish.Wait();
        });
        await started.Task;
        Task<string>[] waiting = [GetAsync("a"), GetAsync("a"), GetAsync("a"), GetAsync("b")];

        finish.Set();

        (await first).Should().Be("a1");
        (await Task.WhenAll(waiting)).Should().Equal("a2", "a2", "a2", "b3");
        (await GetAsync("b")).Should().Be("b4");
    }

    [Theory]
    [InlineData(100, 300)]
    [InlineData(5000, 1000)]
    public async Task Next_rendering_waits_three_times_as_long_as_the_last_one_took_up_to_the_limit(int renderMs, int pauseMs)
    {
        await GetAsync("a", () => _time.Advance(TimeSpan.FromMilliseconds(renderMs)));
        var endedAt = _time.GetUtcNow();
        DateTimeOffset? startedAt = null;

        var next = GetAsync("a", () => startedAt = _time.GetUtcNow());
        _time.Advance(TimeSpan.FromMilliseconds(pauseMs - 1));
        next.IsCompleted.Should().BeFalse();
        _time.Advance(TimeSpan.FromMilliseconds(1));
        await next.WaitAsync(Condition.Deadline);

        startedAt.Should().Be(endedAt.AddMilliseconds(pauseMs));
    }

    [Fact]
    public async Task Failed_rendering_is_not_shared()
    {
        using var finish = new ManualResetEventSlim();
        Task<string>[] requests = [GetAsync("a", finish.Wait), GetAsync("a", () => throw new InvalidOperationException()), GetAsync("a")];

        finish.Set();

        await FluentActions.Awaiting(() => requests[1]).Should().ThrowAsync<InvalidOperationException>();
        (await requests[2]).Should().Be("a3");
    }

    [Theory]
    [InlineData("identity")]
    [InlineData("gzip")]
    public async Task Slow_reader_blocks_no_other_request_and_receives_its_own_response_in_blocks(string encoding)
    {
        var content = new byte[1 << 20];
        new Random(1).NextBytes(content);
        var connection = new Pipe();
        var slow = new DefaultHttpContext { RequestServices = _services, Response = { Body = connection.Writer.AsStream() } };
        slow.Request.Headers.AcceptEncoding = encoding;
        var sending = _queue.ServeAsync(slow, "a", HttpResponseExtensions.Json, async response =>
        {
            await using var body = response.Begin();
            await body.WriteAsync(content);
        });
        connection.Reader.AdvanceTo((await connection.Reader.ReadAsync()).Buffer.Start);

        (await GetAsync("a").WaitAsync(Condition.Deadline)).Should().Be("a1");

        var buffered = (await connection.Reader.ReadAsync()).Buffer;
        buffered.Length.Should().BeLessThan(content.Length / 8);
        connection.Reader.AdvanceTo(buffered.Start);
        var received = new byte[content.Length];
        await using var wire = connection.Reader.AsStream();
        await using var reader = encoding == "gzip" ? new GZipStream(wire, CompressionMode.Decompress) : wire;
        await reader.ReadExactlyAsync(received).AsTask().WaitAsync(Condition.Deadline);
        await sending;
        received.SequenceEqual(content).Should().BeTrue();
    }

    /// <summary>Requests a response that consists of the key and the number of the rendering.</summary>
    private async Task<string> GetAsync(string key, Action? whileRendering = null)
    {
        using var output = new MemoryStream();
        var context = new DefaultHttpContext { RequestServices = _services, Response = { Body = output } };
        await _queue.ServeAsync(context, key, HttpResponseExtensions.PlainText, response =>
        {
            using var body = response.Begin();
            body.Write(Encoding.UTF8.GetBytes($"{key}{++_renderCount}"));
            whileRendering?.Invoke();
            return Task.CompletedTask;
        });
        return Encoding.UTF8.GetString(output.ToArray());
    }
}
