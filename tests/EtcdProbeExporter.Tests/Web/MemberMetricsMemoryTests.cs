using System.Net;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>Disables parallel execution for tests that measure the allocations of the whole process.</summary>
[CollectionDefinition(nameof(NonParallelTests), DisableParallelization = true)]
public sealed class NonParallelTests;

[Collection(nameof(NonParallelTests))]
public sealed class MemberMetricsMemoryTests
{
    private const int Size = 15_000_000;

    [Fact]
    public async Task Fifty_concurrent_15_MB_fetches_do_not_buffer_the_bodies()
    {
        var chunk = new byte[100_000];
        await using var member = await TestServer.StartAsync(async context =>
        {
            for (var sent = 0; sent < Size; sent += chunk.Length)
            {
                await context.Response.Body.WriteAsync(chunk);
            }
        });
        var endpoint = new EndpointAddress("http", member.Address.Host, member.Address.Port);
        var cluster = new ClusterConfiguration { Name = "c", Endpoints = [endpoint] };
        var sut = new MemberMetricsEndpoint(FakeExporter.ForCluster(cluster));
        await using var exporter = await TestServer.StartAsync(sut.HandleAsync);
        using var http = new HttpClient { BaseAddress = exporter.Address };
        var path = $"/etcd/metrics?cluster=c&endpoint={Uri.EscapeDataString(endpoint.Label)}";
        (await ReadAsync(http, path)).Should().Be((HttpStatusCode.OK, Size));

        var before = GC.GetTotalAllocatedBytes(precise: true);
        var responses = await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => ReadAsync(http, path)));
        var allocated = GC.GetTotalAllocatedBytes(precise: true) - before;

        responses.Where(a => a.Status != HttpStatusCode.ServiceUnavailable).Should()
            .OnlyContain(a => a.Status == HttpStatusCode.OK && a.Length == Size);
        responses.Count(a => a.Status == HttpStatusCode.OK).Should().BeGreaterThanOrEqualTo(1 + MemberFetchLimiter.MaxQueuedRequests);
        allocated.Should().BeLessThan(Size * 2, "buffering each body would allocate at least 50 times its size");
    }

    private static async Task<(HttpStatusCode Status, long Length)> ReadAsync(HttpClient http, string path)
    {
        using var response = await http.GetAsync(path, HttpCompletionOption.ResponseHeadersRead);
        if (response.StatusCode == HttpStatusCode.ServiceUnavailable)
        {
            response.Headers.RetryAfter!.Delta.Should().Be(TimeSpan.FromSeconds(1));
        }

        await using var body = await response.Content.ReadAsStreamAsync();
        var buffer = new byte[16 * 1024];
        var length = 0L;
        while (await body.ReadAsync(buffer) is > 0 and var read)
        {
            length += read;
        }

        return (response.StatusCode, length);
    }
}
