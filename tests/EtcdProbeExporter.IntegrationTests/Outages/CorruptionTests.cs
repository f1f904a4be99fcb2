using System.Text;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

public sealed class CorruptionTests
{
    [EtcdFact]
    public async Task Hash_comparison_detects_a_corrupted_value_on_one_member()
    {
        const string OriginalValue = "unique-marker-value-1";
        const string CorruptedValue = "unique-marker-value-2";
        await using var etcd = await EtcdCluster.StartAsync();
        var corrupted = await etcd.GetFollowerAsync();
        await etcd.EtcdctlAsync(["put", "victim", OriginalValue], corrupted); // A member responds only after it has applied the put.
        await corrupted.StopAsync();
        ReplaceInFile(Path.Combine(etcd.DataDirectory, corrupted.Name, "member/snap/db"), OriginalValue, CorruptedValue);
        corrupted.Start();
        await Condition.EventuallyAsync(
            async () => await EtcdCluster.TryGetRevisionAsync(corrupted) is not null, TimeSpan.FromSeconds(60), "the member responds");
        var (code, checkOutput, errors) = await ExporterProcess.RunAsync(["check", "--hash", "--endpoints", etcd.Endpoints]);
        (code, errors).Should().Be((1, ""));
        checkOutput.Should().Contain("data hashes differ at revision");

        await using var file = new ConfigurationFile(
            $"clusters: [{{ endpoints: [{string.Join(", ", etcd.Members.Select(m => m.Endpoint))}], probe: {{ interval: 1s, timeout: 3s, "
                + "hash_check_interval: 1m } }]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        var scrape = await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_consistency_violations_total", ("kind", "hash_mismatch")) >= 1
                && etcd.Members.All(m => s.State(m) == "healthy"),
            "the hashes differ, although etcd has not detected the corruption",
            seconds: 150);
        await exporter.WaitForLogAsync("kind=hash_mismatch");

        scrape.Text.Samples("etcd_probe_consistency_violations_total").Where(s => s.Labels["kind"] != "hash_mismatch").Should()
            .OnlyContain(s => s.Value == 0);
        exporter.Log.Should().MatchRegex("msg=\"consistency violation detected\" .* kind=hash_mismatch ")
            .And.Contain(corrupted.Endpoint);
    }

    private static void ReplaceInFile(string file, string from, string to)
    {
        var bytes = File.ReadAllBytes(file);
        var (old, @new) = (Encoding.ASCII.GetBytes(from), Encoding.ASCII.GetBytes(to));
        var replacements = 0;
        for (var offset = bytes.AsSpan().IndexOf(old); offset >= 0; offset = bytes.AsSpan().IndexOf(old))
        {
            @new.CopyTo(bytes, offset);
            replacements++;
        }

        replacements.Should().BeGreaterThan(0);
        File.WriteAllBytes(file, bytes);
    }
}
