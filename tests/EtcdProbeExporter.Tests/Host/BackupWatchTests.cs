using EtcdProbeExporter.Common;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Tests the backup probe with directories that hang, fail and recover.</summary>
public sealed class BackupWatchTests : IDisposable
{
    private readonly ManualTime _time = new();
    private readonly ManualResetEventSlim _mounted = new(initialState: false);
    private int _looks;

    public void Dispose() => _mounted.Dispose();

    [Fact]
    public async Task A_folder_that_hangs_holds_up_nothing_and_costs_one_thread()
    {
        var watch = Watching(
            pattern =>
            {
                if (pattern == "/hangs/*")
                {
                    Interlocked.Increment(ref _looks);
                    _mounted.Wait();
                }

                return [new ListedFile("a", _time.GetUtcNow().AddHours(-1), 1)];
            },
            "/hangs/*",
            "/backup/*");

        for (var look = 0; look < 3; look++)
        {
            await LookForFiveSecondsAsync(watch);
        }

        watch.States.Select(state => (state.Pattern, state.Files, state.Objection)).Should().Equal(
            ("/hangs/*", null, "the file system did not respond within 5s"), ("/backup/*", 1, null));
        _looks.Should().Be(1);

        _mounted.Set();
        await watch.LookAsync(CancellationToken.None);

        watch.States.Select(state => state.Files).Should().Equal(1, 1);
    }

    [Fact]
    public async Task Why_files_cannot_be_listed_is_told()
    {
        var watch = Watching(
            pattern => throw (pattern switch
            {
                "/a" => new DirectoryNotFoundException(),
                "/b" => new UnauthorizedAccessException(),
                _ => new IOException("Stale file handle"),
            }),
            "/a", "/b", "/c");

        await watch.LookAsync(CancellationToken.None);

        watch.States.Select(state => state.Objection).Should().Equal("no such directory", "permission denied", "Stale file handle");
    }

    [Fact]
    public async Task It_looks_again_every_minute()
    {
        using var stop = new CancellationTokenSource();
        var watch = Watching(_ => [.. Enumerable.Repeat(new ListedFile("a", default, 1), Interlocked.Increment(ref _looks))], "/a");
        var run = watch.RunAsync(stop.Token);
        for (var look = 1; look <= 3; look++)
        {
            await Condition.EventuallyAsync(
                () => watch.States is [{ Files: var files }] && files == look && _time.Waiting == 1, "the check has completed");
            _time.Advance(TimeSpan.FromMinutes(1));
        }

        await stop.CancelAsync();
        await run.Invoking(ended => ended).Should().ThrowAsync<OperationCanceledException>();
    }

    [Fact]
    public async Task Without_patterns_there_is_nothing_to_run()
    {
        var watch = Watching(_ => throw new InvalidOperationException());

        await watch.RunAsync(CancellationToken.None);

        watch.States.Should().BeEmpty();
    }

    private async Task LookForFiveSecondsAsync(BackupWatch watch)
    {
        var look = watch.LookAsync(CancellationToken.None);
        await Condition.EventuallyAsync(() => _time.Waiting == 1, "only the hung directory is still pending");
        _time.Advance(TimeSpan.FromSeconds(5));
        await look;
    }

    private BackupWatch Watching(Func<string, IReadOnlyList<ListedFile>> list, params string[] patterns)
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "127.0.0.1", 1)],
            Backups = patterns,
        };
        return new BackupWatch(TestParts.Context(cluster, _time), list);
    }
}
