using EtcdProbeExporter.Cli;

namespace EtcdProbeExporter.Tests.Cli;

public sealed class ReloadValidationTests : IDisposable
{
    private const string OneEndpoint = "clusters: [{ endpoints: [a:2379] }]\n";
    private const int OpenFilesForTwoEndpoints = 208;

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("etcd-probe-reload-");
    private string _file = OneEndpoint;

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public async Task Reload_rejects_more_endpoints_than_the_open_file_limit_allows()
    {
        var loaded = await StartAsync();

        _file = "clusters: [{ endpoints: [a:2379, b:2379] }]";
        (await loaded.Reload()).IsValid.Should().BeTrue();

        _file = "clusters: [{ endpoints: [a:2379, b:2379, c:2379] }]";
        var result = await loaded.Reload();
        result.IsValid.Should().BeFalse();
        result.Errors.Should().ContainSingle().Which.Message.Should().Contain("LimitNOFILE");
    }

    [Fact]
    public async Task Reload_rejects_a_new_journal_until_its_directory_exists()
    {
        var loaded = await StartAsync();

        _file = $"{OneEndpoint}journal: {{ file: {_directory.FullName}/state/journal }}";
        (await loaded.Reload()).Errors.Should().ContainSingle().Which.Message.Should().StartWith("journal.file");

        _directory.CreateSubdirectory("state");
        (await loaded.Reload()).IsValid.Should().BeTrue();
    }

    private async Task<LoadedConfiguration> StartAsync()
    {
        LoadedConfiguration? started = null;
        var environment = new CliEnvironment(TextWriter.Null, TextWriter.Null, _ => null, (_, _) => _file)
        {
            OpenFileLimit = OpenFilesForTwoEndpoints,
        };
        (await CommandLine.RunAsync(["--config.file=/clusters.yml"], ServeAsync, ServeAsync, environment)).Should().Be(ExitCode.Success);
        return started!;

        Task<int> ServeAsync(LoadedConfiguration loaded, CliEnvironment cli, CancellationToken cancellationToken)
        {
            started = loaded;
            return Task.FromResult(ExitCode.Success);
        }
    }
}
