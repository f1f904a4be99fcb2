using System.Text.Json.Nodes;
using EtcdProbeExporter.Cli.DbUsage;

namespace EtcdProbeExporter.Tests.Cli.DbUsage;

/// <summary>Tests what <c>db-usage</c> reports about a valid file.</summary>
public sealed class DbUsageReportTests
{
    [Fact]
    public async Task First_screen_names_three_rewritten_ConfigMaps_although_secrets_have_more_live_data()
    {
        var database = CreateWithSecrets(freePages: 0);
        for (var i = 0; i < 90; i++)
        {
            database.Put($"/registry/configmaps/noisy/c{i % 3}", 20_000, version: (i / 3) + 1);
        }

        var run = await TestDatabase.RunAsync(TestDatabase.AppendChecksum(database.Build()));

        run.Output.Should().MatchRegex(@"LARGEST PREFIXES\n.* /registry/\n +3 +60 kB +1\.7 MB +90  /registry/configmaps/noisy/\n")
            .And.MatchRegex(@"LARGEST KEYS\n +30 +20 kB +581 kB +30  /registry/configmaps/noisy/c0\n")
            .And.Contain("Most of that is history, mainly under /registry/configmaps/noisy/. ")
            .And.EndWith("slow or stop the writer.\n")
            .And.NotContain("VV", "values are never printed");
        run.Output.Split('\n').Should().HaveCountLessThan(25);
    }

    [Fact]
    public async Task History_is_the_cause_although_unchanged_keys_take_most_of_the_file()
    {
        var database = new TestDatabase();
        for (var i = 0; i < 60; i++)
        {
            database.Put($"/registry/secrets/s{i}", 20_000);
        }

        for (var i = 0; i < 40; i++)
        {
            database.Put("/registry/configmaps/noisy/c", 20_000, version: i + 1);
        }

        var run = await TestDatabase.RunAsync(database.Build());

        run.Output.Should().Contain("Most of that is history, mainly in the key /registry/configmaps/noisy/c. ")
            .And.Contain("The rest is live data and its overhead, mainly under /registry/secrets/, ");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(15_768_000)] // The lease has been renewed every 2s for a year.
    public async Task Age_of_a_lease_does_not_change_the_cause(int version)
    {
        var database = CreateWithSecrets(freePages: 40).Put("/registry/leases/kube-system/kube-scheduler", 500, version);

        var json = JsonNode.Parse((await TestDatabase.RunAsync(database.Build(), "-o", "json")).Output)!;

        ((string?)json["cause"]).Should().Be("live_data");
        ((string?)json["remedy"]).Should().Contain("would free about 164 kB").And.Contain("mainly under /registry/secrets/");
    }

    [Fact]
    public async Task Cluster_that_was_never_compacted_hears_of_compaction_first_and_of_its_writer_only_with_a_condition()
    {
        var database = new TestDatabase();
        for (var version = 1; version <= 2000; version++)
        {
            database.Put("/service/postgres/members/db1", 250, version);
        }

        var remedy = (await TestDatabase.RunAsync(database.Build())).Output.Split("\n\n")[^1];

        remedy.Should().StartWith("Compacting and then defragmenting would free ")
            .And.ContainAll("/service/postgres/members/db1", "auto-compaction")
            .And.EndWith(" If the database filled up within hours, or fills up again after a repair, slow or stop the writer.\n");
        remedy.Split(" If ")[0].Should().NotContain("stop");
    }

    [Fact]
    public async Task Healthy_database_is_not_told_to_act()
    {
        var remedy = (await TestDatabase.RunAsync(CreateWithSecrets(freePages: 2).Build())).Output.Split("\n\n")[^1];

        remedy.TrimEnd().Split(". ").Should().OnlyContain(sentence => sentence.Contains(" would ") || sentence.StartsWith("If "));
    }

    [Fact]
    public async Task Version_reveals_a_small_busy_key_after_a_compaction()
    {
        var database = CreateWithSecrets(freePages: 500).Put("/registry/configmaps/noisy/c", 1000, version: 2000);

        var run = await TestDatabase.RunAsync(database.Build());

        run.Output.Should().MatchRegex(@"OFTEN REWRITTEN KEYS\n +2000 .* /registry/configmaps/noisy/c\n")
            .And.Contain("Defragmenting alone would free 2.0 MB");
    }

    [Fact]
    public async Task Remedy_does_not_blame_a_key_for_its_age()
    {
        const int RenewalsIn100Days = 4_320_000;
        var database = CreateWithSecrets(freePages: 500).Put("/registry/leases/kube-system/kube-scheduler", 500, RenewalsIn100Days);

        var remedy = (await TestDatabase.RunAsync(database.Build())).Output.Split("\n\n")[^1];

        remedy.Should().Contain("free and partly empty pages").And.NotContain("kube-scheduler");
    }

    [Fact]
    public async Task Overhead_of_tiny_keys_is_attributed_to_live_data_and_not_to_free_pages()
    {
        var database = new TestDatabase();
        for (var i = 0; i < 5000; i++)
        {
            database.Put($"/t/{i}", 0);
        }

        var run = await TestDatabase.RunAsync(database.Build());

        run.Output.Should().Contain("The rest is live data and its overhead, mainly under /t/, ").And.Contain("with kubectl");
    }

    [Theory]
    [InlineData("job-{0}", "job-")]
    [InlineData("job{0}", "job")]
    [InlineData("cache:user:{0}", "cache:user:")]
    [InlineData("my-app/jobs/{0}", "my-app/jobs/")]
    [InlineData("/roles/system:node:{0}", "/roles/")]
    public async Task Deleted_keys_are_grouped_by_their_separator(string pattern, string prefix)
    {
        var database = new TestDatabase().Put("other", 10);
        for (var i = 0; i < 50; i++)
        {
            var key = pattern.Replace("{0}", $"{i}", StringComparison.Ordinal);
            database.Put(key, 5000).Delete(key);
        }

        (await TestDatabase.RunAsync(database.Build())).Output.Should().Contain($"history of deleted keys, mainly under {prefix}. ");
    }

    [Fact]
    public async Task Json_lists_the_largest_sibling_prefixes_and_counts_the_others()
    {
        var database = new TestDatabase();
        for (var i = 1000; i < 2200; i++)
        {
            database.Put($"/{i}/key", i - 1000);
        }

        var json = JsonNode.Parse((await TestDatabase.RunAsync(database.Build(), "-o", "json")).Output)!;

        json["prefixes"]!.AsArray().Should().HaveCount(1000);
        json["prefixes"]![0]!.ToJsonString().Should()
            .Be("""{"prefix":"/2199/","keys":1,"deleted_keys":0,"live_bytes":1208,"history_bytes":0,"writes":1}""");
        ((int)json["omitted_prefixes"]!).Should().Be(200);
    }

    [Theory]
    [InlineData("/registry/secrets/team1", "  /registry/secrets/team1/s1\n")]
    [InlineData("/nothing/", "\nNo key starts with /nothing/\n")]
    public async Task Prefix_flag_limits_the_tables(string prefix, string expected)
    {
        var run = await TestDatabase.RunAsync(CreateWithSecrets(freePages: 0).Build(), "--prefix", prefix);

        run.ExitCode.Should().Be(0);
        run.Output.Should().Contain(expected).And.NotContain("team2").And.Contain("\nWhole file: ");
    }

    [Theory]
    [InlineData("a\e[2J\r\n\u009b", @"a\x1b[2J\x0d\x0a\xc2\x9b")]
    [InlineData("a\u202eb\u200b\u2028", @"a\xe2\x80\xaeb\xe2\x80\x8b\xe2\x80\xa8")]
    [InlineData(@"a\x41", @"a\x5cx41")]
    [InlineData("/größe/a b", "/größe/a b")]
    public async Task Key_is_printed_as_safe_text_that_the_prefix_flag_accepts(string key, string text)
    {
        var file = new TestDatabase().Put(key, 1).Put([0xff, 0], 1).Build();

        (await TestDatabase.RunAsync(file)).Output.Should().Contain($"  {text}\n").And.Contain(@"  \xff\x00");
        var json = JsonNode.Parse((await TestDatabase.RunAsync(file, "--prefix", text, "-o", "json")).Output)!;
        json["largest_keys"]!.AsArray().Select(entry => (string?)entry!["key"]).Should().Equal(text);
    }

    [Fact]
    public void Long_key_is_cut() => KeyText.Format("abcdef"u8, maxBytes: 3).Should().Be("abc...(6 bytes)");

    [Theory]
    [InlineData(4096)]
    [InlineData(65536)]
    public async Task Preallocated_copy_with_one_damaged_meta_page_is_read_with_a_warning(int pageSize)
    {
        byte[] file = [.. new TestDatabase(pageSize).Put("a", 99).Build(), .. new byte[10 * pageSize]];
        file[25] ^= 1;

        var run = await TestDatabase.RunAsync(file);

        run.Output.Should().MatchRegex("live data +100 B").And.MatchRegex("unused .* 67%  preallocated");
        run.Error.Should().StartWith("warning: one of the two meta pages is damaged");
    }

    private static TestDatabase CreateWithSecrets(int freePages)
    {
        var database = new TestDatabase { FreePages = freePages };
        for (var i = 0; i < 10; i++)
        {
            database.Put($"/registry/secrets/team{i}/s{i}", 30_000);
        }

        return database;
    }
}
