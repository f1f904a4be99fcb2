using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using EtcdProbeExporter.Upgrade;

namespace EtcdProbeExporter.Tests.Upgrade;

public sealed class UpgradeCheckTests
{
    [Fact]
    public void Healthy_cluster_on_a_good_release_is_ready_and_the_leader_is_upgraded_last()
    {
        var plan = CreatePlan(CreateCluster("3.6.11"), "3.7");

        plan.Blockers.Should().BeEmpty();
        plan.MemberOrder.Should().Equal("m2", "m3", "m1");
        plan.Summary.Should().Mention("ready", "3.7", "3.7.4", "snapshot", "m2", "m3", "m1");
        plan.GuideUrl.Should().Be("https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/");
    }

    [Theory]
    [InlineData("3.4.44", "3.5")]
    [InlineData("3.5.32", "3.6")]
    [InlineData("3.5.16", "3.5.30")]
    [InlineData("3.5.16", "3.5.17")]
    public void Upgrade_path_without_known_issues_has_no_blocker(string from, string to) =>
        CreatePlan(CreateCluster(from), to).Blockers.Should().BeEmpty();

    /// <summary>The last fact is the release that avoids the issue.</summary>
    [Theory]
    [InlineData("3.5.31", "3.6", "m1", "m2", "m3", "3.5.31", "v2 API", "3.5.32")]
    [InlineData("3.5.25", "3.6", "m1", "m2", "m3", "3.5.25", "reappear", "3.5.32")]
    [InlineData("3.5.16", "3.6.16", "m1", "m2", "m3", "3.5.16", "learners", "3.5.32")]
    [InlineData("3.5.0", "3.5.4", "3.5.4", "bugs", "3.5.14")]
    [InlineData("3.6.10", "3.7.4", "m1", "m2", "m3", "3.6.10", "3.6.11")]
    [InlineData("3.6.11", "3.7.3", "3.7.3", "WAL", "3.7.4")]
    [InlineData("3.5.32", "3.7", "3.5", "3.6", "3.6.11", "3.7", "3.7.4")]
    public void Known_issues_on_the_upgrade_path_are_blockers(string from, string to, params string[] facts) =>
        CreatePlan(CreateCluster(from), to).Blockers.Should().ContainSingle().Which.Text.Should().Mention(facts);

    /// <summary>Each pair of releases is either rejected or gets a plan that advances one minor version at a time.</summary>
    [Fact]
    public void Every_pair_of_releases_is_rejected_or_gets_a_valid_plan()
    {
        var releases = UpgradeTarget.SupportedVersions
            .SelectMany(minor => Enumerable.Range(0, 40).Select(patch => new Version(minor.Major, minor.Minor, patch))).ToList();
        foreach (var from in releases)
        {
            var diagnosis = CreateCluster(from.ToString());
            foreach (var to in releases.Where((_, i) => i % 3 == 0).Concat(UpgradeTarget.SupportedVersions))
            {
                var error = UpgradeCheck.ValidateTarget(diagnosis.State, to);
                var isUpgrade = to.Build < 0 ? to > UpgradeTarget.ToMinorVersion(from) : to > from;
                (error is null).Should().Be(isUpgrade, $"{from} to {to}");
                if (!isUpgrade)
                {
                    continue;
                }

                var plan = UpgradeCheck.CreatePlan(diagnosis, to, hasAuth: false);
                plan.ReleaseToInstall.Should().BeGreaterThan(from);
                (plan.ReleaseToInstall.Minor - from.Minor).Should().BeInRange(0, 1, "etcd is upgraded one minor version at a time");
                plan.MemberOrder.Should().HaveCount(3).And.EndWith("m1");
                if (plan.IsReady)
                {
                    plan.ReleaseToInstall.Minor.Should().Be(to.Minor, $"{from} to {to}");
                    EtcdReleaseNotes.Find(plan.ReleaseToInstall, ReleaseNoteKind.DataLoss).Should().BeEmpty();
                }
            }
        }
    }

    [Theory]
    [InlineData("3.6.16", "3.6", "already", "3.7", "patch releases", "3.6")]
    [InlineData("3.6.16", "3.6.16", "already", "3.7", "patch releases", "3.6")]
    [InlineData("3.7.3", "3.6", "newer", "patch releases", "3.7")]
    public void Target_that_is_not_an_upgrade_is_rejected_with_the_valid_targets(string from, string to, params string[] facts) =>
        UpgradeCheck.ValidateTarget(CreateCluster(from).State, Version.Parse(to)).Should().Mention(["m1", "m2", "m3", from, .. facts]);

    [Fact]
    public void Upgrade_in_progress_continues_with_the_remaining_members()
    {
        var diagnosis = CreateCluster("3.5.32", (3, s => s with { Version = "3.6.16", StorageVersion = "3.5.0" }));

        UpgradeCheck.ValidateTarget(diagnosis.State, new Version(3, 6)).Should().BeNull();
        var plan = CreatePlan(diagnosis, "3.6");
        plan.IsReady.Should().BeTrue();
        plan.MemberOrder.Should().Equal("m2", "m1");
        plan.Advice.Should().ContainSingle(p => p.Text.Mentions("in progress", "m1", "m2", "3.5.32", "m3", "3.6.16"));
    }

    /// <summary>Each condition on its own is the only blocker.</summary>
    [Theory]
    [InlineData("nospace", "NOSPACE", "m2", "EtcdAlarmNoSpace")]
    [InlineData("corrupt", "CORRUPT", "m2", "Repair")]
    [InlineData("full", "m2", "97%", "quota")]
    [InlineData("downgrade", "downgrade", "3.5.0")]
    [InlineData("storage", "storage version", "m2", "3.5.0")]
    public void Problem_in_a_member_status_blocks_the_upgrade(string condition, params string[] facts)
    {
        var diagnosis = CreateCluster("3.6.16", (2, s => condition switch
        {
            "nospace" => s with { Alarms = [new MemberAlarm(AlarmKind.NoSpace, 2)] },
            "corrupt" => s with { Alarms = [new MemberAlarm(AlarmKind.Corrupt, 2)] },
            "full" => s with { DbSize = 97, DbSizeQuota = 100 },
            "downgrade" => s with { DowngradeTarget = "3.5.0" },
            _ => s with { StorageVersion = "3.5.0" },
        }));

        CreatePlan(diagnosis, "3.7").Blockers.Should().ContainSingle().Which.Text.Should().Mention(facts);
    }

    [Theory]
    [InlineData("quota", "m2", "85%", "quota")]
    [InlineData("empty", "m2", "free space")]
    public void Database_size_note_does_not_block_the_upgrade(string condition, params string[] facts)
    {
        var plan = CreatePlan(
            CreateCluster("3.6.16", (2, s => condition == "quota" ? s with { DbSize = 85, DbSizeQuota = 100 }
                : s with { DbSize = 1_000_000_000, DbSizeInUse = 100_000_000 })),
            "3.7");

        plan.IsReady.Should().BeTrue();
        plan.Advice[0].Text.Should().Mention(facts);
    }

    [Fact]
    public void Database_size_is_compared_with_the_configured_threshold()
    {
        var state = CreateCluster("3.6.16", (2, s => s with { DbSize = 85, DbSizeQuota = 100 })).State;
        var thresholds = new Thresholds(new Dictionary<string, double> { ["EtcdDatabaseFillingUp.page"] = 0.84 });

        var plan = CreatePlan(Diagnosis.Diagnose(state, DiagnosisMemory.None with { Thresholds = thresholds }), "3.7");

        plan.Blockers.Should().ContainSingle().Which.Text.Should().Mention("m2", "85%", "quota");
    }

    [Theory]
    [InlineData("3.5.21", "3.5.30", true, true)]
    [InlineData("3.5.21", "3.5.30", null, true)]
    [InlineData("3.5.32", "3.6.11", true, true)]
    [InlineData("3.5.21", "3.5.30", false, false)]
    [InlineData("3.5.21", "3.5.32", true, false)]
    [InlineData("3.5.28", "3.5.30", true, false)] // The members already deny the status.
    public void Note_about_the_root_role_is_given_if_the_upgrade_introduces_it(string from, string to, bool? hasAuth, bool hasNote)
    {
        var plan = UpgradeCheck.CreatePlan(CreateCluster(from), Version.Parse(to), hasAuth);

        plan.Advice.Any(advice => advice.Text.Mentions("root role")).Should().Be(hasNote);
        plan.IsReady.Should().BeTrue();
        plan.Advice.Should().NotContain(advice => advice.Text.Mentions("--log-output"), "that change came with 3.5.0");
    }

    [Fact]
    public void Unreachable_member_blocks_the_upgrade()
    {
        ProbeOperation[] all = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        var snapshot = TestClusters.CreateState(
        [
            TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1) with { Version = "3.6.16" }),
            TestClusters.CreateEndpoint(2, TestMembers.Status(2, 1) with { Version = "3.6.16" }),
            TestClusters.CreateEndpoint(3, null, 3, [.. all.Select(o => (o, FailureReason.Connect, "connection refused"))]),
        ]);

        CreatePlan(Diagnosis.Diagnose(snapshot), "3.7").Blockers.Should().ContainSingle().Which.Text
            .Should().Mention("m3:2379", "m3", "unreachable");
    }

    [Theory]
    [InlineData("3.5.32", "3.6", true)]
    [InlineData("3.6.16", "3.7", false)]
    [InlineData("3.5.30", "3.5.36", false)]
    public void Learner_blocks_only_the_upgrade_to_3_6(string from, string to, bool isBlocker)
    {
        var endpoints = new ulong[] { 1, 2, 3, 4 }.Select(n =>
            TestClusters.CreateEndpoint((int)n, TestMembers.Status(n, 1, learner: n == 4) with { Version = from }, 4) with
            {
                Members = TestMembers.MemberList(4, 4),
            });

        var plan = CreatePlan(Diagnosis.Diagnose(TestClusters.CreateState([.. endpoints])), to);

        plan.Advice.Should().ContainSingle(p => p.Text.Mentions("m4", "learner"))
            .Which.IsBlocker.Should().Be(isBlocker);
        plan.IsReady.Should().Be(!isBlocker);
    }

    /// <summary>Anything that makes <c>check</c> report an unhealthy cluster also blocks an upgrade.</summary>
    [Fact]
    public void Unhealthy_cluster_is_never_ready()
    {
        var hung = Diagnosis.Diagnose(TestClusters.HungLeader());
        var other = CreateCluster("3.6.16") with
        {
            Findings = [new Finding(Severity.Critical, null, "a guarantee was violated", AlertCatalog.ConsistencyViolation)],
        };

        CreatePlan(hung, "3.5.30").Blockers.Should().Contain(p => p.Text.Mentions("m1:2379", "write_stalled"));
        CreatePlan(other, "3.7").Blockers.Should().ContainSingle().Which.Text.Should().Mention("unhealthy", other.Findings[0].Summary);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(null, false)]
    [InlineData(false, null)]
    public void Rolling_upgrade_from_3_4_is_blocked_when_auth_is_enabled(bool? hasAuth, bool? isBlocker)
    {
        var plan = UpgradeCheck.CreatePlan(CreateCluster("3.4.44"), new Version(3, 5), hasAuth);

        plan.Advice.Where(p => p.Text.Contains("with auth enabled", StringComparison.Ordinal)).Select(p => (bool?)p.IsBlocker)
            .Should().Equal(isBlocker is null ? [] : [isBlocker]);
    }

    [Fact]
    public void Early_3_6_release_with_auth_adds_a_note_that_status_requires_root()
    {
        var plan = UpgradeCheck.CreatePlan(CreateCluster("3.5.32"), new Version(3, 6), hasAuth: true);
        var later = UpgradeCheck.CreatePlan(CreateCluster("3.5.32"), new Version(3, 6, 12), hasAuth: true);

        plan.IsReady.Should().BeTrue();
        plan.Advice.Should().Contain(p => p.Text.Mentions("3.6.0", "3.6.11", "auth", "root", "status"));
        later.Advice.Should().HaveCount(plan.Advice.Count - 1);
    }

    [Fact]
    public void Exit_code_depends_only_on_blockers()
    {
        var ready = CreateCluster("3.6.16") with
        {
            Findings = [new Finding(Severity.Warning, null, "expires soon", AlertCatalog.CertificateExpiringTicket)],
        };

        CheckRunner.GetExitCode([WithPlan(ready, "3.7")], FailOn.Warning).Should().Be(0);
        CheckRunner.GetExitCode([WithPlan(ready, "3.7"), WithPlan(CreateCluster("3.6.2"), "3.7")], FailOn.Critical).Should().Be(1);
    }

    /// <summary>An exporter that has not been updated for a year must not report "ready" without a caveat.</summary>
    [Theory]
    [InlineData(179, false)]
    [InlineData(400, true)]
    public void Plan_reports_the_date_of_the_release_notes_and_warns_when_they_are_old(int days, bool warns)
    {
        var diagnosis = CreateCluster("3.6.16");
        var later = new DateTimeOffset(EtcdReleaseNotes.LastUpdated, default, TimeSpan.Zero).AddDays(days);

        var laterState = diagnosis.State with { Probes = diagnosis.State.Probes with { TakenAtUtc = later } };

        var note = CreatePlan(diagnosis with { State = laterState }, "3.7").Advice[^1].Text;

        note.Should().Mention($"{later.AddDays(-days):yyyy-MM-dd}");
        note.Mentions("out of date").Should().Be(warns);
        note.Mentions("13 months").Should().Be(warns);
    }

    [Fact]
    [Trait("Snapshot", "yes")]
    public void Text_output_of_a_blocked_and_a_ready_upgrade_matches_the_snapshot()
    {
        SnapshotFile.ShouldBe("upgrade.txt", FormatPlan("3.6.2") + FormatPlan("3.6.11"));

        static string FormatPlan(string release)
        {
            var text = StatusTextFormatter.Format(WithPlan(CreateCluster(release), "3.7"), useColor: false);
            return text[..text.IndexOf("ENDPOINT", StringComparison.Ordinal)];
        }
    }

    private static ClusterReport WithPlan(Diagnosis diagnosis, string target) => new(diagnosis) { Upgrade = CreatePlan(diagnosis, target) };

    private static UpgradePlan CreatePlan(Diagnosis diagnosis, string target) =>
        UpgradeCheck.CreatePlan(diagnosis, Version.Parse(target), hasAuth: false);

    /// <summary>Creates a three-member cluster on one release, with m1 as the leader and optional status overrides.</summary>
    private static Diagnosis CreateCluster(string release, params (int Number, Func<MemberStatus, MemberStatus> Modify)[] overrides)
    {
        var snapshot = TestClusters.CreateState([.. Enumerable.Range(1, 3).Select(n => TestClusters.CreateEndpoint(n, CreateStatus(n)))]);
        return Diagnosis.Diagnose(snapshot);

        MemberStatus CreateStatus(int number)
        {
            var memberStatus = TestMembers.Status((ulong)number, 1) with { Version = release };
            return Array.Find(overrides, o => o.Number == number).Modify is { } modify ? modify(memberStatus) : memberStatus;
        }
    }
}
