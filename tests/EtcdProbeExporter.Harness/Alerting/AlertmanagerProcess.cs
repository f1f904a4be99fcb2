using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Alerting;

/// <summary>Runs a real Alertmanager on loopback, without clustering.</summary>
internal sealed class AlertmanagerProcess(RunningProcess process, DirectoryInfo directory, int port) : IAsyncDisposable
{
    public int Port => port;

    /// <summary>Starts Alertmanager with the given configuration file contents, and waits until it is ready.</summary>
    public static async Task<AlertmanagerProcess> StartAsync(string configuration)
    {
        var (directory, port) = (Directory.CreateTempSubdirectory("etcd-probe-alertmanager-"), Ports.Next());
        var file = Path.Combine(directory.FullName, "alertmanager.yml");
        await File.WriteAllTextAsync(file, configuration);
        var process = RunningProcess.Start(
            Tools.Find("prometheus-alertmanager")!,
            [
                "--config.file", file, "--storage.path", Path.Combine(directory.FullName, "data"),
                "--web.listen-address", $"127.0.0.1:{port}", "--cluster.listen-address", "",
            ]);
        var alertmanager = new AlertmanagerProcess(process, directory, port);
        try
        {
            await Condition.EventuallyAsync(
                async () => process.HasExited
                    ? throw new InvalidOperationException($"Alertmanager exited: {process.Errors}")
                    : await PlainHttp.TryGetAsync($"http://127.0.0.1:{port}/-/ready") is not null,
                TimeSpan.FromSeconds(60),
                "Alertmanager is ready");
            return alertmanager;
        }
        catch
        {
            await alertmanager.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await process.DisposeAsync();
        directory.Delete(recursive: true);
    }
}
