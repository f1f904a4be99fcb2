using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Settings;

/// <summary>Covers values as they arrive from docker run --env-file, systemd, manifests and Windows scripts.</summary>
public sealed class TypedTextTests
{
    public static TheoryData<string> Rows { get; } =
        [.. SettingTable.All.Where(setting => setting.Flag is not null).Select(SettingSamples.NameOf)];

    /// <summary>Covers every flag and environment variable.</summary>
    [Theory]
    [MemberData(nameof(Rows))]
    public void Quotes_around_a_value_and_a_line_end_are_no_part_of_it(string name)
    {
        var setting = SettingSamples.Row(name);
        if (SettingSamples.Of(setting).Good is not { } good)
        {
            return; // The setting has no valid sample.
        }

        foreach (var source in setting.Variables.Prepend(setting.Flag!))
        {
            var expected = Print(source, good);
            foreach (var text in new[] { $"\"{good}\"", $"'{good}'", $"{good}\r", $"{good}\n", $"\"{good}\"\r\n", $"\u201c{good}\u201d" })
            {
                Print(source, text).Should().Be(expected, "{0} is given as {1}", source, QuotedText.Of(text));
            }
        }
    }

    [Theory]
    [InlineData("\"prober:pw\"", "prober", "pw", true)]
    [InlineData("prober:pw\r", "prober", "pw", false)]
    [InlineData("'prober:p w '", "prober", "p w ", true)]
    [InlineData("\"prober\"", "prober", null, false)]
    public void Quotes_that_are_taken_off_a_password_are_told(string variable, string user, string? password, bool told)
    {
        var result = Loading.Load(variables: new() { ["ETCDCTL_USER"] = variable, ["ETCDCTL_PASSWORD"] = password is null ? "other" : "" });

        result.Only().Auth.Should().Be(new AuthConfiguration { Username = user, Password = password ?? "other" });
        result.Warnings.Any(warning => warning.Contains("auth.password_file")).Should().Be(told);
    }

    [Theory]
    [InlineData("\"a\"b\"", "begins and ends with a quote")]
    [InlineData("\"a\"\"", "begins and ends with a quote")]
    [InlineData(" hunter2", "begins or ends with whitespace")]
    public void A_password_that_may_be_meant_otherwise_is_taken_as_it_is_and_told(string password, string why)
    {
        var result = Loading.Load(new Flags { { "--user", "u" }, { "--password", password } });

        result.Only().Auth!.Password.Should().Be(password);
        result.Warnings.Should().Contain(warning => warning.Contains(why)).And.NotContain(warning => warning.Contains(password));
    }

    [Theory]
    [InlineData("\"pw\"\r\n", "begins and ends with a quote", true)]
    [InlineData("pw \n", "begins or ends with whitespace", true)]
    [InlineData("pw\r\n\r\n", null, true)]
    [InlineData("\r\npw\n", null, true)]
    [InlineData("\n", "the file is empty", false)]
    [InlineData("# password\rpw", "more than one line", false)]
    public void A_password_file_is_taken_as_it_is_but_for_its_line_end(string content, string? why, bool good)
    {
        var result = Loading.Load(
            yaml: "clusters: [{endpoints: ['https://a'], auth: {username: u, password_file: /p}}]", files: new() { ["/p"] = content });

        result.IsValid.Should().Be(good);
        var said = result.Errors.Select(error => error.ToString()).Concat(result.Warnings).ToList();
        said.Should().HaveCount(why is null ? 0 : 1);
        said.Where(text => !text.Contains(why!)).Should().BeEmpty();
    }

    /// <summary>.NET replaces invalid UTF-8 in arguments and environment variables before the application sees them.</summary>
    [Fact]
    public void A_value_with_lost_letters_is_refused() =>
        Loading.Load(variables: new() { ["ETCDCTL_USER"] = "u:p\ufffd" }).Errors.Should().ContainSingle()
            .Which.ToString().Should().StartWith("ETCDCTL_USER: the value is not valid UTF-8");

    /// <summary>Loads one value along with the flags that it requires, and formats the resulting configuration for comparison.</summary>
    private static string Print(string source, string value)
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

        var result = Loading.Load(flags, variables: isFlag ? null : new() { [source] = value });
        result.Errors.Select(error => error.ToString()).Should().BeEmpty();
        var configuration = result.Configuration!;
        return EffectiveConfiguration.Print(configuration) + configuration.Check + configuration.Clusters[0].Auth?.Password;
    }
}
