using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Findings;

public sealed class UpgradeCheckTests
{
    [Fact]
    public void A_healthy_cluster_on_a_good_release_is_ready_and_its_leader_goes_last()
    {
        var plan = Plan(Cluster("3.6.11"), "3.7");

        plan.First.Should().BeEmpty();
        plan.Sentence.Should().Be(
            "The cluster is ready to upgrade to etcd 3.7 (use 3.7.4 or later). Save a snapshot, then upgrade m2, m3 and m1 in that order, "
            + "with the leader last. Wait for each member to become healthy before you continue.");
        plan.Guide.Should().Be("https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/");
    }

    [Theory]
    [InlineData("3.4.44", "3.5", "ready")]
    [InlineData("3.5.32", "3.6", "ready")]
    [InlineData("3.5.31", "3.6", "m1, m2 and m3 run etcd 3.5.31, which has known*v2 API*). Upgrade to 3.5.32 or later first")]
    [InlineData("3.5.25", "3.6", "m1, m2 and m3 run etcd 3.5.25, which has known*can reappear). Upgrade to 3.5.32 or later first")]
    [InlineData("3.5.16", "3.6.16", "m1, m2 and m3 run etcd 3.5.16, which has known*revert to learners). Upgrade to 3.5.32 or later first")]
    [InlineData("3.5.16", "3.5.30", "ready")]
    [InlineData("3.5.16", "3.5.17", "ready")]
    [InlineData("3.5.0", "3.5.4", "etcd 3.5.4 has known bugs (*). Use 3.5.14 or later")]
    [InlineData("3.6.10", "3.7.4", "m1, m2 and m3 run etcd 3.6.10, which has known*. Upgrade to 3.6.11 or later first")]
    [InlineData("3.6.11", "3.7.3", "etcd 3.7.3 has known bugs (a member fails to start if its WAL*). Use 3.7.4 or later")]
    [InlineData("3.5.32", "3.7", "members run 3.5, and etcd must*Upgrade to 3.6 (3.6.11 or later), then to 3.7 (3.7.4 or later)*")]
    public void What_is_known_of_the_releases_on_the_way_comes_first(string from, string to, string first) =>
        string.Join('|', Plan(Cluster(from), to).First.Select(point => point.Text).DefaultIfEmpty("ready")).Should().Match(first);

    /// <summary>Each pair of releases is either rejected or gets a plan that advances one minor version at a time.</summary>
    [Fact]
    public void Every_pair_of_releases_has_an_answer()
    {
        var releases = UpgradeTarget.Known
            .SelectMany(minor => Enumerable.Range(0, 40).Select(patch => new Version(minor.Major, minor.Minor, patch))).ToList();
        foreach (var from in releases)
        {
            var status = Cluster(from.ToString());
            foreach (var to in releases.Where((_, i) => i % 3 == 0).Concat(UpgradeTarget.Known))
            {
                var refusal = UpgradeCheck.Refusal(status, to);
                var isUp = to.Build < 0 ? to > UpgradeTarget.Minor(from) : to > from;
                (refusal is null).Should().Be(isUp, $"{from} to {to}");
                if (!isUp)
                {
                    continue;
                }

                var plan = UpgradeCheck.Of(status, to, hasAuth: false);
                plan.Install.Should().BeGreaterThan(from);
                (plan.Install.Minor - from.Minor).Should().BeInRange(0, 1, "etcd is upgraded one minor version at a time");
                plan.Order.Should().HaveCount(3).And.EndWith("m1");
                if (plan.IsReady)
                {
                    plan.Install.Minor.Should().Be(to.Minor, $"{from} to {to}");
                    EtcdReleaseNotes.Of(plan.Install, ReleaseMatter.LosesData).Should().BeEmpty();
                }
            }
        }
    }

    [Theory]
    [InlineData("3.6.16", "3.6", "m1, m2 and m3 run etcd 3.6.16 already. Valid targets are 3.7 and later patch releases of 3.6")]
    [InlineData("3.6.16", "3.6.16", "m1, m2 and m3 run etcd 3.6.16 already. Valid targets are 3.7 and later patch releases of 3.6")]
    [InlineData("3.7.3", "3.6", "m1, m2 and m3 run etcd 3.7.3, which is newer. Valid targets are later patch releases of 3.7")]
    public void A_release_that_is_no_upgrade_is_refused_with_those_that_are(string from, string to, string refusal) =>
        UpgradeCheck.Refusal(Cluster(from), Version.Parse(to)).Should().Be(refusal);

    [Fact]
    public void An_upgrade_that_was_begun_goes_on_with_the_members_that_are_left()
    {
        var status = Cluster("3.5.32", (3, s => s with { Version = "3.6.16", StorageVersion = "3.5.0" }));

        UpgradeCheck.Refusal(status, new Version(3, 6)).Should().BeNull();
        var plan = Plan(status, "3.6");
        plan.IsReady.Should().BeTrue();
        plan.Order.Should().Equal("m2", "m1");
        plan.Points.Should().ContainSingle(p => p.Text == "an upgrade is in progress: m1 and m2 run etcd 3.5.32, m3 runs etcd 3.6.16");
    }

    /// <summary>Each condition on its own is the only blocker.</summary>
    [Theory]
    [InlineData("nospace", "a NOSPACE alarm is active for m2, so etcd rejects writes. Free space and disarm the alarm first")]
    [InlineData("corrupt", "a CORRUPT alarm is active for m2. Repair *")]
    [InlineData("full", "the database of m2 uses 97% of its quota, *")]
    [InlineData("downgrade", "a downgrade to etcd 3.5.0 is in progress. *")]
    [InlineData("storage", "the storage version of m2 is still 3.5.0, so the previous upgrade has not finished. *")]
    public void What_a_member_says_can_stand_in_the_way(string what, string first)
    {
        var status = Cluster("3.6.16", (2, s => what switch
        {
            "nospace" => s with { Alarms = [new MemberAlarm(AlarmKind.NoSpace, 2)] },
            "corrupt" => s with { Alarms = [new MemberAlarm(AlarmKind.Corrupt, 2)] },
            "full" => s with { DbSize = 97, DbSizeQuota = 100 },
            "downgrade" => s with { DowngradeTarget = "3.5.0" },
            _ => s with { StorageVersion = "3.5.0" },
        }));

        Plan(status, "3.7").First.Should().ContainSingle().Which.Text.Should().Match(first);
    }

    [Theory]
    [InlineData("quota", "the database of m2 uses 85% of its quota, *")]
    [InlineData("empty", "the database of m2 is mostly free space. *")]
    public void What_only_deserves_a_look_stops_no_upgrade(string what, string look)
    {
        var plan = Plan(
            Cluster("3.6.16", (2, s => what == "quota" ? s with { DbSize = 85, DbSizeQuota = 100 }
                : s with { DbSize = 1_000_000_000, DbSizeInUse = 100_000_000 })),
            "3.7");

        plan.IsReady.Should().BeTrue();
        plan.Points[0].Text.Should().Match(look);
    }

    [Fact]
    public void A_member_that_is_away_comes_first()
    {
        ProbeOperation[] all = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        var report = Reported.Cluster(
        [
            Reported.Endpoint(1, Told.Status(1, 1) with { Version = "3.6.16" }),
            Reported.Endpoint(2, Told.Status(2, 1) with { Version = "3.6.16" }),
            Reported.Endpoint(3, null, 3, [.. all.Select(o => (o, FailureReason.Connect, "connection refused"))]),
        ]);

        Plan(Diagnosis.Of(report), "3.7").First.Should().ContainSingle().Which.Text
            .Should().Be("m3:2379 (m3) is unhealthy (unreachable), and an upgrade takes another member offline. Bring it back first");
    }

    [Theory]
    [InlineData("3.5.32", "3.6", true)]
    [InlineData("3.6.16", "3.7", false)]
    [InlineData("3.5.30", "3.5.36", false)]
    public void A_learner_is_in_the_way_of_3_6_alone(string from, string to, bool comesFirst)
    {
        var endpoints = new ulong[] { 1, 2, 3, 4 }.Select(n =>
            Reported.Endpoint((int)n, Told.Status(n, 1, learner: n == 4) with { Version = from }, 4) with { Members = Told.List(4, 4) });

        var plan = Plan(Diagnosis.Of(Reported.Cluster([.. endpoints])), to);

        plan.Points.Should().ContainSingle(p => p.Text.StartsWith("m4 is still a learner", StringComparison.Ordinal))
            .Which.ComesFirst.Should().Be(comesFirst);
        plan.IsReady.Should().Be(!comesFirst);
    }

    /// <summary>Anything that makes <c>check</c> report an unhealthy cluster also blocks an upgrade.</summary>
    [Fact]
    public void A_cluster_that_is_not_well_is_never_ready()
    {
        var hung = Diagnosis.Of(Reported.HungLeader());
        var other = Cluster("3.6.16") with
        {
            Findings = [new Finding(Severity.Critical, null, "a guarantee was violated", "EtcdConsistencyViolation")],
        };

        Plan(hung, "3.5.30").First.Select(p => p.Text).Should().ContainMatch("m1:2379 (m1) is unhealthy (write_stalled), *");
        Plan(other, "3.7").First.Should().ContainSingle().Which.Text
            .Should().Be("the cluster is unhealthy (a guarantee was violated). Fix that first");
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(null, false)]
    [InlineData(false, null)]
    public void Members_of_3_4_with_auth_cannot_be_upgraded_one_by_one(bool? hasAuth, bool? comesFirst)
    {
        var plan = UpgradeCheck.Of(Cluster("3.4.44"), new Version(3, 5), hasAuth);

        plan.Points.Where(p => p.Text.Contains("with auth enabled", StringComparison.Ordinal)).Select(p => (bool?)p.ComesFirst)
            .Should().Equal(comesFirst is null ? [] : [comesFirst]);
    }

    [Fact]
    public void With_auth_the_first_releases_of_3_6_tell_less()
    {
        var plan = UpgradeCheck.Of(Cluster("3.5.32"), new Version(3, 6), hasAuth: true);
        var later = UpgradeCheck.Of(Cluster("3.5.32"), new Version(3, 6, 12), hasAuth: true);

        plan.IsReady.Should().BeTrue();
        plan.Points.Select(p => p.Text).Should()
            .ContainMatch("etcd 3.6.0 to 3.6.11: with auth enabled, only root can request member status*");
        later.Points.Should().HaveCount(plan.Points.Count - 1);
    }

    [Fact]
    public void The_exit_code_says_whether_something_must_be_done_first()
    {
        var ready = Cluster("3.6.16") with { Findings = [new Finding(Severity.Warning, null, "expires soon", "EtcdCertificateExpiring")] };

        CheckRound.ExitCodeOf([With(ready, "3.7")], FailOn.Warning).Should().Be(0);
        CheckRound.ExitCodeOf([With(ready, "3.7"), With(Cluster("3.6.2"), "3.7")], FailOn.Critical).Should().Be(1);
    }

    /// <summary>An exporter that has not been updated for a year must not report "ready" without a caveat.</summary>
    [Theory]
    [InlineData(179, "the built-in etcd release notes were last updated on 2026-10-22. See the etcd changelog for later releases")]
    [InlineData(400, "the built-in etcd release notes were last updated on 2026-10-22, 13 months ago, and may be out of date. *")]
    public void It_says_of_which_day_it_is(int days, string text)
    {
        var status = Cluster("3.6.16");
        var later = new DateTimeOffset(EtcdReleaseNotes.AsOf, default, TimeSpan.Zero).AddDays(days);

        Plan(status with { Probes = status.Probes with { TakenAt = later } }, "3.7").Points[^1].Text.Should().Match(text);
    }

    [Fact]
    public void It_reads_like_this()
    {
        var text = StatusText.Of(With(Cluster("3.6.2"), "3.7"), colour: false);

        text[..text.IndexOf("ENDPOINT", StringComparison.Ordinal)].Should().Be(
            """
            prod: writable, leader m1 (m1:2379) at term 2, tolerates 1 failure

            NOT READY Do not upgrade to etcd 3.7 yet. Resolve 1 blocker first.
                      https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/
            BLOCKER   m1, m2 and m3 run etcd 3.6.2, which has known problems upgrading to
                      3.7 (members that run the two versions may be incompatible). Upgrade
                      to 3.6.11 or later first
            note      etcd 3.7: a member fails to start with --discovery, --discovery-proxy
                      or any flag that begins with --experimental-. etcd 3.6 already accepts
                      the new flag names
            note      the built-in etcd release notes were last updated on 2026-10-22. See
                      the etcd changelog for later releases
                      https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.7.md


            """);
    }

    private static Round With(Round status, string target) => status with { Upgrade = Plan(status, target) };

    private static UpgradePlan Plan(Round status, string target) =>
        UpgradeCheck.Of(status, Version.Parse(target), hasAuth: false);

    /// <summary>Creates a three-member cluster on one release, with m1 as the leader and optional status overrides.</summary>
    private static Round Cluster(string release, params (int Number, Func<MemberStatus, MemberStatus> Says)[] others)
    {
        var report = Reported.Cluster([.. Enumerable.Range(1, 3).Select(n => Reported.Endpoint(n, Of(n)))]);
        return Diagnosis.Of(report);

        MemberStatus Of(int number)
        {
            var status = Told.Status((ulong)number, 1) with { Version = release };
            return Array.Find(others, o => o.Number == number).Says is { } says ? says(status) : status;
        }
    }
}
