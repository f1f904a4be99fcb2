using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests.HarnessChecks;

public sealed class ConditionTests
{
    [Fact]
    public async Task Request_that_times_out_does_not_end_the_wait()
    {
        var polls = 0;

        var value = await Condition.EventuallyAsync(
            () => ++polls == 1 ? TimeOutAsync() : Task.FromResult("ready"), _ => true, Condition.Deadline, "the server responds");

        value.Should().Be("ready");
    }

    [Fact]
    public async Task Requests_that_keep_timing_out_fail_the_wait_at_its_deadline()
    {
        var wait = () => Condition.EventuallyAsync(TimeOutAsync, _ => true, TimeSpan.FromMilliseconds(200), "the server responds");

        (await wait.Should().ThrowAsync<TimeoutException>().WithMessage("*the server responds*"))
            .WithInnerException<OperationCanceledException>();
    }

    [Fact]
    public async Task Any_other_exception_ends_the_wait()
    {
        var wait = () => Condition.EventuallyAsync(() => throw new InvalidOperationException(), Condition.Deadline, "the server responds");

        await wait.Should().ThrowAsync<InvalidOperationException>();
    }

    private static async Task<string> TimeOutAsync()
    {
        using var unresponsive = new TcpListener(IPAddress.Loopback, 0);
        unresponsive.Start();
        using var http = new HttpClient { Timeout = TimeSpan.FromMilliseconds(50) };
        return await http.GetStringAsync(new Uri($"http://{unresponsive.LocalEndpoint}/"));
    }
}
