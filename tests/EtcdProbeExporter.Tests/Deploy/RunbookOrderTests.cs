using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>Checks that a runbook gives a warning or a harmless remedy before the step that could lose a member or its data.</summary>
public sealed class RunbookOrderTests
{
    private static readonly string RunbookDirectory = Path.Combine(Repository.Root, "rules/runbooks");

    [Fact]
    public void Alert_runbook_says_how_to_connect_before_its_first_etcdctl_block()
    {
        var introductions = Directory.GetFiles(RunbookDirectory, "Etcd*.md")
            .Select(file => File.ReadAllText(file).Split("```"))
            .Where(parts => parts.Where(RunsEtcdctl).Any())
            .Select(parts => string.Concat(parts.TakeWhile((part, index) => !RunsEtcdctl(part, index))));

        introductions.Should().HaveCountGreaterThan(20)
            .And.AllSatisfy(text => text.Should().Contain("(Platforms.md#connect-with-etcdctl)"));

        static bool RunsEtcdctl(string part, int index) => index % 2 == 1 && Regex.IsMatch(part, @"\betcdctl [a-z]");
    }

    [Fact]
    public void Block_that_calls_a_shell_function_loads_it_and_selects_the_members_that_it_queries()
    {
        var blocks = Directory.GetFiles(RunbookDirectory, "*.md").Where(file => Path.GetFileName(file) != "ShellFunctions.md")
            .SelectMany(file => File.ReadAllText(file).Split("```").Where((_, index) => index % 2 == 1))
            .Where(block => Regex.IsMatch(block, @"^ *(etcd|apiserver)_[a-z]|\bfail """, RegexOptions.Multiline)).ToList();

        blocks.Should().HaveCountGreaterThan(15).And.AllSatisfy(block => block.Should().Contain(" || . /usr/share/etcd-probe-exporter/"));
        blocks.Where(block => Regex.IsMatch(block, @"etcdctl |etcd_(start|ready|verify|check_data|compare_data)")).Should()
            .AllSatisfy(block => block.Should().Contain("\nexport ETCDCTL_ENDPOINTS=").And.NotContain("unset"));
    }

    [Theory]
    [InlineData("DatabaseSpace", "## Compact and defragment")]
    [InlineData("DatabaseSpace", "### Defragment")]
    [InlineData("DatabaseSpace", "## Disarm the alarm")]
    [InlineData("EtcdAlarmCorrupt", "## Mitigation")]
    [InlineData("EtcdFaultToleranceExhausted", "## Mitigation")]
    [InlineData("EtcdLearnerLagging", "## Mitigation")]
    [InlineData("EtcdMemberListMismatch", "## Mitigation")]
    [InlineData("EtcdWalFsyncSlow", "### Transfer leadership")]
    [InlineData("MemberWillNotStart", "## Start a member")]
    [InlineData("MemberWillNotStart", "## Remove a member whose machine is gone")]
    [InlineData("MemberWillNotStart", "## Replace a member")]
    [InlineData("Platforms", "### Stop a member")]
    [InlineData("Platforms", "### Restart a member")]
    public void Section_that_needs_a_quorum_ends_with_where_to_go_without_one(string page, string heading) =>
        ReadSection(page, heading).Trim().Split('\n')[^1].Should().MatchRegex(@"quorum.*\((EtcdQuorumLost|Restore)\.md\)");

    [Fact]
    public void Relief_for_a_slow_disk_begins_with_check() =>
        ReadSection("EtcdWalFsyncSlow", "## Mitigation").Should().StartWith("Run `etcd-probe-exporter check`");

    [Fact]
    public void Warnings_about_the_only_copy_come_before_undoing_a_change_and_looking_up_the_log() =>
        ReadSection("MemberWillNotStart", "## Find the cause").Should()
            .MatchRegex(@"(?s)EtcdDataRolledBack.*#bitnami-images.*#restart-a-pod-of-a-statefulset.*`etcdcluster`.*\| Log line \|");

    /// <summary>"kubectl rollout undo" alternates between the last two templates, so a second one brings the fault back.</summary>
    [Fact]
    public void Change_is_undone_without_a_rollout_and_before_a_volume_is_deleted()
    {
        ReadPage("StatefulSet").Should().NotContain("rollout undo");
        ReadSection("StatefulSet", "## Replace a member of a StatefulSet").Should().MatchRegex("(?s)#find-the-cause.*delete pvc");
    }

    [Theory]
    [InlineData("## Restart a pod of a StatefulSet")]
    [InlineData("## Replace a member of a StatefulSet")]
    public void Procedure_links_to_the_rules_for_Bitnami_and_then_turns_rolling_updates_off_and_on(string heading) =>
        ReadSection("StatefulSet", heading).Should()
            .MatchRegex("(?s)#bitnami-images.*#connect-to-a-statefulset.*#turn-off-rolling-updates.*#turn-on-rolling-updates");

    [Fact]
    public void Other_pages_only_link_to_the_section_on_Bitnami() =>
        Directory.GetFiles(RunbookDirectory, "*.md").Where(file => Path.GetFileName(file) != "StatefulSet.md")
            .SelectMany(File.ReadLines).Where(line => !line.StartsWith('#') && Regex.IsMatch(line, "Bitnami|disasterRecovery"))
            .Should().NotBeEmpty().And.AllSatisfy(line => line.Should().Contain("(StatefulSet.md").And.NotContain("disasterRecovery"));

    [Fact]
    public void CA_change_links_to_the_rules_for_Bitnami_before_a_procedure_is_selected() =>
        ReadSection("EtcdCertificateExpiring", "### Change a CA").Split("\n|")[0].Should().Contain("#bitnami-images");

    /// <summary>Members that restart with expired peer certificates never regain their quorum.</summary>
    [Fact]
    public void New_certificates_are_installed_before_the_restarts_that_give_up_the_quorum() =>
        ReadSection("EtcdCertificateExpiring", "#### Restart with a short outage").Should()
            .MatchRegex("(?s)#add-the-new-ca.*new certificates.*#restart-without-checking-the-others");

    [Fact]
    public void API_server_restarts_after_its_certificate_is_renewed() =>
        ReadPage("EtcdCertificateExpiring").Split("kubeadm certs renew").Select(text => text.Contains("apiserver_stop")).Should()
            .Equal(false, true);

    [Fact]
    public void CA_key_and_extra_names_are_checked_before_the_certificates_are_moved_away() =>
        ReadSection("MemberWillNotStart", "## Reissue kubeadm's certificates").Split("`server.*`")[0].Should()
            .ContainAll("ca.key", "serverCertSANs", "--config");

    [Theory]
    [InlineData("DatabaseSpace", "## Raise the quota")]
    [InlineData("MemberWillNotStart", "## A liveness probe stops the member")]
    public void Edit_that_restarts_a_pod_links_to_the_warnings_before_the_settings(string page, string heading) =>
        ReadSection(page, heading).Split("\n|")[0].Should().Contain("StatefulSet.md#restart-a-pod-of-a-statefulset");

    [Fact]
    public void Liveness_probe_is_named_before_a_defragmentation() =>
        ReadSection("DatabaseSpace", "### Defragment").Should()
            .MatchRegex("(?s)#a-liveness-probe-stops-the-member.*etcdctl defrag");

    [Fact]
    public void Free_disk_space_is_checked_before_a_defragmentation() =>
        ReadSection("DatabaseSpace", "### Defragment").Should()
            .MatchRegex("(?s)etcd_check_space.*etcdctl defrag.*more free space.*dbSizeInUse.*etcdctl defrag");

    /// <summary>A link leads straight to the section, so a warning elsewhere on its page does not count.</summary>
    [Theory]
    [InlineData("DatabaseSpace", "## Find what fills the database")]
    [InlineData("DatabaseSpace", "## Compact and defragment")]
    [InlineData("DatabaseSpace", "### Defragment")]
    [InlineData("DatabaseSpace", "## Enable auto-compaction")]
    [InlineData("DatabaseSpace", "## Raise the quota")]
    [InlineData("DatabaseSpace", "## Disarm the alarm")]
    [InlineData("EtcdLearnerLagging", "## Mitigation")]
    [InlineData("EtcdMemberListMismatch", "## Mitigation")]
    [InlineData("MemberWillNotStart", "## Start a member")]
    [InlineData("MemberWillNotStart", "## Remove a member whose machine is gone")]
    [InlineData("Platforms", "## Move the clients")]
    [InlineData("Platforms", "### Stop a member")]
    [InlineData("Platforms", "### Restart a member")]
    [InlineData("StatefulSet", "## Restart a pod of a StatefulSet")]
    public void Section_that_changes_data_warns_of_a_rollback_and_of_differing_data(string page, string heading) =>
        ReadSection(page, heading).Should().Contain("a split brain, differing data or a rollback");

    [Theory]
    [InlineData("EtcdAlarmCorrupt", "## Mitigation")]
    [InlineData("EtcdConsistencyViolation", "## Mitigation")]
    [InlineData("MemberWillNotStart", "## Find the cause")]
    [InlineData("MemberWillNotStart", "## Replace a member")]
    public void Section_for_damaged_data_begins_with_a_split_brain_and_a_rollback(string page, string heading) =>
        ReadSection(page, heading).Trim().Split('\n')[0].Should().Contain("split brain").And.ContainAny("rollback", "EtcdDataRolledBack");

    /// <summary>Other pages fill in <c>NODE</c> for any endpoint, and the shell keeps it.</summary>
    [Fact]
    public void Replacement_acts_only_on_the_member_that_it_names() =>
        ReadSection("MemberWillNotStart", "## Replace a member").Should().NotContain("$NODE");

    /// <summary>The other half of the reader's 200 words is for the ticket and the top of the served page.</summary>
    [Fact]
    public void Reader_gets_from_the_runbook_of_a_dead_member_to_one_block_within_100_words()
    {
        var beforeLink = ReadPage("EtcdEndpointDown").Split("(MemberWillNotStart.md#start-a-member)")[0];
        var section = ReadSection("MemberWillNotStart", "## Start a member").Split("```");

        section.Should().HaveCount(3, "the section has one block");
        Regex.Count($"{beforeLink} {section[0]}", @"\S*\w\S*").Should().BeLessThanOrEqualTo(100);
    }

    /// <summary>A private address can be a real host at the reader's site.</summary>
    [Fact]
    public void Examples_have_no_private_address() =>
        Directory.GetFiles(RunbookDirectory, "*.md").SelectMany(File.ReadLines).Should()
            .NotContain(line => Regex.IsMatch(line, @"\b(10\.\d+|172\.\d+|192\.168)\.\d+\.\d+"));

    /// <summary>Other pages link to these sections, so the reader does not pass the top of the page.</summary>
    [Theory]
    [InlineData("## Find what fills the database")]
    [InlineData("## Compact and defragment")]
    [InlineData("## Disarm the alarm")]
    public void Section_on_database_space_selects_the_cluster_first(string heading) =>
        ReadSection("DatabaseSpace", heading).Split("```")[1].Should().StartWith("\nexport ETCDCTL_ENDPOINTS=");

    [Fact]
    public void Member_of_another_cluster_is_protected_before_its_address_is_corrected() =>
        ReadSection("EtcdMemberListMismatch", "## Mitigation").Should().MatchRegex("another cluster.*EtcdSplitBrain.*Correct the address");

    [Theory]
    [InlineData("EtcdConsistencyViolation")]
    [InlineData("EtcdDataRolledBack")]
    [InlineData("EtcdDiskSpaceLow")]
    [InlineData("EtcdDiskStalled")]
    [InlineData("EtcdEndpointDown")]
    [InlineData("EtcdMemberListMismatch")]
    [InlineData("EtcdNoLeader")]
    [InlineData("EtcdQuorumLost")]
    [InlineData("EtcdSplitBrain")]
    public void Mitigation_that_starts_a_member_links_to_the_checks(string page) =>
        ReadPage(page).Split("## Mitigation")[1].Should().Contain("(MemberWillNotStart.md#start-a-member)");

    [Fact]
    public void Configuration_file_is_named_before_the_ways_to_raise_the_quota() =>
        ReadSection("DatabaseSpace", "## Raise the quota").Split("\n|")[0].Should().Contain("`--config-file`");

    private static string ReadPage(string page) => File.ReadAllText(Path.Combine(RunbookDirectory, page + ".md"));

    private static string ReadSection(string page, string heading) => ReadPage(page).Split($"\n{heading}\n")[1].Split("\n#")[0];
}
