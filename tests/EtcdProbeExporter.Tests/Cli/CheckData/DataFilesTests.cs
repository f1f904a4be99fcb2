using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Cli.CheckData;
using EtcdProbeExporter.Tests.Cli.DbUsage;

namespace EtcdProbeExporter.Tests.Cli.CheckData;

/// <summary>Tests how <c>check-data</c> reads files, and what it does before it contacts a member.</summary>
public sealed class DataFilesTests : IDisposable
{
    private const string FirstWal = "0000000000000000-0000000000000000.wal";

    private readonly string _directory = Directory.CreateTempSubdirectory("check-data-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void Verdict_reads_only_the_last_pages_of_a_database()
    {
        var database = new TestDatabase();
        for (var i = 0; i < 5000; i++)
        {
            database.Put($"/{i}", 4000);
        }

        using var file = new CountingStream(database.Delete("/1").Build());

        var data = DatabaseReader.Read(file, CancellationToken.None);

        (data.Revision, data.NewestPut!.Revision).Should().Be((5002L, 5001L));
        file.BytesRead.Should().BeInRange(1, file.Length / 20);
    }

    [Fact]
    public void Directory_is_empty_only_if_it_has_neither_a_WAL_nor_data()
    {
        Write("lost+found/a", [1]);
        Write("member.old-1/snap/db", new TestDatabase().Put("/a", 1).Build());
        Write($"member/wal.tmp/{FirstWal}", [1]);
        Write("member/snap/db", new TestDatabase().Build());
        Read().IsEmpty.Should().BeTrue();

        Write("member/snap/db", new TestDatabase().Put("/a", 1).Build());
        Read().Damage.Should().Contain("has no WAL file; check --wal-dir");

        Write($"elsewhere/{FirstWal}", new TestWal(1, 2).Build());
        Read(walDirectory: "elsewhere").Should().BeEquivalentTo(new { Damage = (string?)null, Revision = 2L, IsEmpty = false });
    }

    [Fact]
    public async Task Data_in_a_subdirectory_is_named_unless_the_shell_functions_put_it_there()
    {
        var database = new TestDatabase().Put("/a", 1).Build();
        Write("member/snap/db", new TestDatabase().Build());
        Write("member.old-1/snap/db", database);
        Write("restore-abcd/member/snap/db", database);
        DataLocation.FindNested(_directory).Should().BeNull();

        Write("default/member/snap/db", database);
        var run = await CliRun.RunAsync($"check-data {_directory}");

        (run.ExitCode, run.Output).Should().Be((2, ""));
        run.Error.Should().Contain($"{_directory} has no data, but {_directory}/default has");
    }

    [Fact]
    public void Member_directory_is_read_under_any_name()
    {
        Write("member.old-1/snap/db", new TestDatabase().Put("/a", 1).Build());
        Write($"member.old-1/wal/{FirstWal}", new TestWal(1, 2).Build());

        Read("member.old-1").Wal!.MemberId.Value.Should().Be(2);
    }

    [Fact]
    public void Missing_database_and_zeroed_WAL_are_damage()
    {
        Write($"member/wal/{FirstWal}", new TestWal(1, 2).Build());
        Read().Damage.Should().EndWith("db is missing or empty");

        Write("member/snap/db", new TestDatabase().Build());
        Write($"member/wal/{FirstWal}", new byte[4096]);
        Read().Damage.Should().Contain("does not start with the member's metadata");
    }

    [Fact]
    public void Client_URL_is_found_behind_a_large_entry()
    {
        using var wal = new MemoryStream(new TestWal(1, 2).Entry(term: 2, new byte[100_000]).Publish(2, "http://a:1").Build());
        var search = new PublishedUrls([new(2, "a", [], IsLearner: false), new(3, "b", [], IsLearner: false)]);

        search.SearchWal(wal);

        search.Members.Select(member => member.ClientUrls.Count).Should().Equal(1, 0);
        search.IsIncomplete.Should().BeFalse();
    }

    [Theory]
    [InlineData("", 1, "Do not restore: the file has no keys other than the probes'.\nFollow \"2. Choose the data\"")]
    [InlineData("--key-prefix /probes/", 0, "OK: the file has 1 application key.\n")]
    public async Task Snapshot_needs_a_key_outside_the_probes_prefix(string flags, int exitCode, string expected)
    {
        var path = Write("s", TestDatabase.AppendChecksum(new TestDatabase().Put("/a", 1).Delete("/a").Put("/etcd-probe/x", 1).Build()));

        var run = await CliRun.RunAsync($"check-data {path} {flags}", new() { ["ETCDCTL_CACERT"] = "/missing" });

        run.ExitCode.Should().Be(exitCode, run.Error);
        run.Output.Should().StartWith(expected);
    }

    [Fact]
    public async Task Snapshot_with_a_wrong_checksum_is_refused()
    {
        var path = Write("s", [.. new TestDatabase().Put("/a", 1).Build(), .. new byte[32]]);

        var run = await CliRun.RunAsync($"check-data {path}");

        run.ExitCode.Should().Be(1);
        run.Output.Should().StartWith("Do not restore: the snapshot is damaged");
    }

    [Theory]
    [InlineData("", "DIR: missing argument")]
    [InlineData("/nowhere/at/all", "/nowhere/at/all: no such directory")]
    [InlineData("/nowhere --peer-url a:2380 --endpoints ftp://a", "--peer-url", "--endpoints")]
    public async Task Invalid_usage_exits_with_2(string arguments, params string[] errors)
    {
        var run = await CliRun.RunAsync($"check-data {arguments}");

        (run.ExitCode, run.Output).Should().Be((2, ""));
        run.Error.Should().ContainAll(errors);
    }

    [Fact]
    public async Task Read_times_out_only_once_it_makes_no_progress()
    {
        var time = new FakeTimeProvider();
        var environment = new CliEnvironment(TextWriter.Null, TextWriter.Null, _ => null, (_, _) => "") { Time = time };
        var lastProgressAt = time.GetUtcNow().AddMinutes(1);

        var wait = new DiskAccess(environment, CancellationToken.None).WaitAsync(
            new TaskCompletionSource<int>().Task, () => Math.Min(time.GetUtcNow().Ticks, lastProgressAt.Ticks), () => "");
        while (!wait.IsCompleted)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            await Task.Yield();
        }

        await FluentActions.Awaiting(() => wait).Should().ThrowAsync<TimeoutException>();
        time.GetUtcNow().Should().BeOnOrAfter(lastProgressAt + DiskAccess.HangTimeout);
    }

    private MemberData Read(string directory = "", string? walDirectory = null) =>
        DataLocation.Find(Path.Join(_directory, directory), walDirectory is null ? null : Path.Join(_directory, walDirectory))
            .Read(CancellationToken.None);

    private string Write(string name, byte[] content)
    {
        var path = Path.Join(_directory, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
        return path;
    }

    /// <summary>A subclass of <see cref="MemoryStream"/> gets every read through this overload.</summary>
    private sealed class CountingStream(byte[] content) : MemoryStream(content)
    {
        public long BytesRead { get; private set; }

        public override int Read(byte[] buffer, int offset, int count)
        {
            var length = base.Read(buffer, offset, count);
            BytesRead += length;
            return length;
        }
    }
}
