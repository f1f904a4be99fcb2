using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Tests.Configuration.Settings;

namespace EtcdProbeExporter.Tests.Parsing;

/// <summary>Covers values as they arrive from docker run --env-file, systemd, manifests and Windows scripts.</summary>
public sealed class FlagValueCleanerTests
{
    public static TheoryData<string> SettingNames { get; } =
        [.. SettingCatalog.All.Where(setting => setting.Flag is not null).Select(SettingSamples.GetName)];

    /// <summary>Covers every flag and environment variable.</summary>
    [Theory]
    [MemberData(nameof(SettingNames))]
    public void Surrounding_quotes_and_trailing_line_breaks_are_removed(string name)
    {
        var setting = SettingSamples.FindSetting(name);
        if (SettingSamples.For(setting).Valid is not { } valid)
        {
            return; // The setting has no valid sample.
        }

        foreach (var source in setting.Variables.Prepend(setting.Flag!))
        {
            var expected = LoadAndFormat(source, valid);
            foreach (var text in new[]
            {
                $"\"{valid}\"",
                $"'{valid}'",
                $"{valid}\r",
                $"{valid}\n",
                $"\"{valid}\"\r\n",
                $"\u201c{valid}\u201d",
            })
            {
                LoadAndFormat(source, text).Should().Be(expected, "{0} is given as {1}", source, QuotedText.Quote(text));
            }
        }
    }

    [Theory]
    [InlineData("\"prober:pw\"", "prober", "pw", true)]
    [InlineData("prober:pw\r", "prober", "pw", false)]
    [InlineData("'prober:p w '", "prober", "p w ", true)]
    [InlineData("\"prober\"", "prober", null, false)]
    public void Removing_quotes_from_a_password_causes_a_warning(string variable, string user, string? password, bool expectsWarning)
    {
        var result = TestConfigurationLoader.Load(
            variables: new() { ["ETCDCTL_USER"] = variable, ["ETCDCTL_PASSWORD"] = password is null ? "other" : "" });

        result.SingleCluster().Auth.Should().Be(new AuthConfiguration { Username = user, Password = password ?? "other" });
        result.Warnings.Any(warning => warning.Contains("auth.password_file")).Should().Be(expectsWarning);
    }

    [Theory]
    [InlineData("\"a\"b\"", "begins and ends with a quote")]
    [InlineData("\"a\"\"", "begins and ends with a quote")]
    [InlineData(" hunter2", "begins or ends with whitespace")]
    public void Suspicious_password_is_used_verbatim_with_a_warning(string password, string expectedMessage)
    {
        var result = TestConfigurationLoader.Load(new Flags { { "--user", "u" }, { "--password", password } });

        result.SingleCluster().Auth!.Password.Should().Be(password);
        result.Warnings.Should().Contain(warning => warning.Contains(expectedMessage))
            .And.NotContain(warning => warning.Contains(password));
    }

    [Theory]
    [InlineData("\"pw\"\r\n", "begins and ends with a quote", true)]
    [InlineData("pw \n", "begins or ends with whitespace", true)]
    [InlineData("pw\r\n\r\n", null, true)]
    [InlineData("\r\npw\n", null, true)]
    [InlineData("\n", "the file is empty", false)]
    [InlineData("# password\rpw", "more than one line", false)]
    public void Password_file_is_used_verbatim_except_for_surrounding_line_breaks(string content, string? expectedMessage, bool isValid)
    {
        var result = TestConfigurationLoader.Load(
            yaml: "clusters: [{endpoints: ['https://a'], auth: {username: u, password_file: /p}}]", files: new() { ["/p"] = content });

        result.IsValid.Should().Be(isValid);
        var messages = result.Errors.Select(error => error.ToString()).Concat(result.Warnings).ToList();
        messages.Should().HaveCount(expectedMessage is null ? 0 : 1);
        messages.Where(text => !text.Contains(expectedMessage!)).Should().BeEmpty();
    }

    /// <summary>Loads one value along with the flags that it requires, and formats the resulting configuration for comparison.</summary>
    private static string LoadAndFormat(string source, string value)
    {
        var isFlag = source.StartsWith('-');
        Flags flags = isFlag ? new() { { source, value } } : [];
        if (source is "--password" or "ETCDCTL_PASSWORD")
        {
            flags.Add("--user", "u");
        }
        else if (source is "--user" or "ETCDCTL_USER")
        {
            flags.Add("--password", "p");
        }

        var others = new[] { "--cert", "--key" }.Where(flag => flag != source && source is "--cert" or "--key" or "ETCDCTL_CERT"
            or "ETCDCTL_KEY" or "ETCDCTL_CERT_FILE" or "ETCDCTL_KEY_FILE");
        foreach (var flag in others.Where(flag => !flags.ContainsKey(flag) && !source.StartsWith(
            "ETCDCTL_" + flag[2..].ToUpperInvariant(), StringComparison.Ordinal)))
        {
            flags.Add(flag, "/pki/other");
        }

        var result = TestConfigurationLoader.Load(flags, variables: isFlag ? null : new() { [source] = value });
        result.Errors.Select(error => error.ToString()).Should().BeEmpty();
        var configuration = result.Configuration!;
        return EffectiveConfiguration.Format(configuration) + configuration.Check + configuration.Clusters[0].Auth?.Password;
    }
}
