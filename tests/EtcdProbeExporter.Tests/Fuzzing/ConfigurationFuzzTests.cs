using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Any input must produce either a configuration or errors, and a printed configuration must round-trip.</summary>
public sealed class ConfigurationFuzzTests
{
    private static readonly string[] SeedFiles =
    [
        "clusters:\n  - name: prod\n    endpoints: [https://10.90.4.97:2379, {url: https://b:2379, metrics_url: 'http://b:2381'}]\n    "
            + "discover: true\n"
            + "    metrics_url: http://{host}:2381\n    tls: {ca_file: /pki/ca, cert_file: /pki/c, key_file: /pki/k, server_name: s, "
            + "insecure_skip_verify: false}\n"
        + "    auth: {username: u, password: p}\n"
        + "    probe: {interval: 5s, timeout: 1m30s, key_prefix: /etcd-probe/, write: put, watch: true, hash_check_interval: 0s}\n",
        "clusters:\n- endpoints:\n  - a:1\n  - \"[::1]:2\"\n- name: &n \"b \\u263a\"\n  endpoints: ['c:3']\n  probe:\n    write: commit\n",
    ];

    private static readonly string[] Fragments =
    [
        "\n", "\n  ", "\t", ": ", "- ", "[", "]", "{", "}", ", ", "&a ", "*a", "*n", "!!str ", "!x ", "? ", "|\n", ">-\n", "---\n", "...\n",
        "%YAML 1.1\n", "<<: ", "null", "~",
        "\"", "'", "\\", "# ", "0x1", "1e999", "-1s", "99999999999999999999d", "/registry/", "..", "/", "%", "{host}", "@", "clusters:",
        "endpoints:", "name:", "probe:", "\0", "\ufeff", "\u2028",
        "http://", "[::1%eth0]", "fd00::1:2379", ";", "\u201c", "\r", ":99999", "xn--", "ü", "\ud83d\ude00",
    ];

    [Fact]
    public void Mutated_file_yields_errors_or_a_configuration_that_round_trips() => Fuzz.Run(40_000, random =>
    {
        var yaml = random.Mutate(SeedFiles[random.Next(SeedFiles.Length)], Fragments);

        var result = TestConfigurationLoader.Load(yaml: yaml);

        if (result.IsValid == result.Errors.Count > 0)
        {
            throw new InvalidOperationException($"expected either a configuration or errors: {yaml}");
        }

        if (result.Configuration is { } configuration)
        {
            var printed = EffectiveConfiguration.Format(configuration);
            var reloaded = TestConfigurationLoader.Load(yaml: printed);
            if (reloaded.Configuration is null || EffectiveConfiguration.Format(reloaded.Configuration) != printed)
            {
                throw new InvalidOperationException(
                    $"the printed configuration does not round-trip: {string.Join("; ", reloaded.Errors)}\n{printed}\n{yaml}");
            }
        }
    });

    /// <summary>The web configuration file is read while requests are waiting, so reading it must never throw.</summary>
    [Fact]
    public void Mutated_web_configuration_never_throws() => Fuzz.Run(5_000, random =>
    {
        const string valid = """
            tls_server_config: { cert_file: /pki/c, key_file: /pki/k, client_auth_type: RequestClientCert, cipher_suites: [a] }
            http_server_config: { http2: no, headers: { X-Frame-Options: deny } }
            basic_auth_users:
              alice: $2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a
            """;
        var errors = new ConfigurationErrors();
        var text = random.Mutate(valid, Fragments);

        WebConfigFile.Read(
            new RawSetting("/web.yml", new SettingOrigin("")),
            new SettingFileReader((path, _) => path == "/web.yml" ? text : TestConfigurationLoader.CreateFileReader(null)(path), errors));
    });

    [Theory]
    [InlineData("[")]
    [InlineData("{a: ")]
    [InlineData("- ")]
    [InlineData("? ")]
    public void Deeply_nested_file_is_rejected(string level) =>
        TestConfigurationLoader.Load(yaml: string.Concat(Enumerable.Repeat(level, 100_000))).Errors.Should().NotBeEmpty();

    [Fact]
    public void Mutated_flags_yield_either_a_configuration_or_errors() => Fuzz.Run(60_000, random =>
    {
        string MaybeMutate(string valid) => random.Next(3) == 0 ? random.Mutate(valid, Fragments) : valid;
        var result = TestConfigurationLoader.Load(new Flags
        {
            { "--endpoints", MaybeMutate("a:1,https://[::1]:2") },
            { "--user", MaybeMutate("u:p") },
            { "--web.listen-address", MaybeMutate("127.0.0.1:1") },
            { "--web.telemetry-path", MaybeMutate("/m") },
            { "--web.external-url", MaybeMutate("https://mon.example/etcd-probe") },
            { "--probe.interval", MaybeMutate("5s") },
            { "--probe.timeout", MaybeMutate("1m30s") },
            { "--log.level", MaybeMutate("info") },
        });

        if (result.IsValid == result.Errors.Count > 0)
        {
            throw new InvalidOperationException("expected either a configuration or errors");
        }
    });
}
