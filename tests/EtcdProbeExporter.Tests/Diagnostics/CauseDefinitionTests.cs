using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.MemberMetrics;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests the invariants of the cause definitions, and that the evidence selects the right cause.</summary>
public sealed class CauseDefinitionTests
{
    private static readonly ProbeOperation[] AllOperations =
        [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    internal static IEnumerable<Cause> Definitions =>
        [.. CauseCatalog.Endpoint, .. CauseCatalog.Cluster, .. CauseCatalog.Degradation, .. CauseCatalog.Latent];

    [Fact]
    public void Slow_member_comes_before_a_standing_warning()
    {
        var backup = Finding.Create(BackupFindings.BackupOld, null, "the newest backup is old");
        var state = WithSlowDisk(TestClusters.Healthy(), "m1:2379") with { IsSingleCheck = true };

        Diagnosis.Diagnose(state, null, backup).FirstStep!.Cause.Name.Should().Be("slow_disk");
    }

    [Fact]
    public void Step_for_a_degradation_leads_to_no_change_of_a_member() =>
        CauseCatalog.Degradation.Should().NotContain(cause => IsDisruptive(cause));

    /// <summary>The first sentence says to wait, so another must say what to do if that does not help.</summary>
    [Fact]
    public void Step_that_says_to_wait_has_a_second_sentence() => Definitions.Where(cause => cause.Action == RemediationAction.Wait)
        .Select(cause => cause.StepTemplate).Should().NotBeEmpty().And.AllSatisfy(step => step.Should().MatchRegex(@"\.\s+\p{Lu}"));

    [Fact]
    public void Each_step_begins_with_the_action_of_its_cause() => Definitions.Should().AllSatisfy(definition =>
    {
        definition.StepTemplate.Should().NotBeEmpty().And.NotContain("`", "a step is shown as plain text");
        Regex.Matches(definition.StepTemplate, @"\{\w*\}").Select(placeholder => placeholder.Value).Should()
            .BeSubsetOf(["{endpoint}", "{member}", "{node}", "{cluster}"]);
        var isInRunbook = definition.Target is RemediationTarget.DatabaseSpace or RemediationTarget.Alarm;
        if (definition.Verb != RemediationAction.Investigate && !isInRunbook)
        {
            var verb = definition.Action switch
            {
                RemediationAction.RestoreConnectivity => "Restore",
                RemediationAction.ReduceLoad => "Reduce",
                RemediationAction.Reconfigure => "Correct",
                RemediationAction.ReclaimSpace => "Free",
                var other => other.ToString(),
            };

            // The step for a slow disk begins with the moves that help clients sooner, and their conditions.
            var step = Regex.Replace(definition.StepTemplate, @"^(If [^.]*\. )+", "");
            step.Should().StartWith(verb, definition.Name);
        }
    });

    [Fact]
    public void Endpoint_cause_without_evidence_has_a_read_only_step()
    {
        var undetermined = CauseCatalog.Endpoint.Where(cause => !cause.HasEvidence).ToList();

        undetermined.Should().NotBeEmpty().And.AllSatisfy(cause => cause.Action.Should().Be(RemediationAction.Investigate, cause.Name));
        undetermined.Where(cause => cause.State is not null && cause != NoSpaceCauses.NoSpaceElsewhere).Should()
            .AllSatisfy(cause => cause.StepTemplate.Should().StartWith(Phrases.CauseNotDetermined, cause.Name));
    }

    [Fact]
    public void Recorded_fault_selects_the_definition_for_its_state() =>
        RecordedCauses.Find("not_serving", "EtcdEndpointDown", EndpointState.Unresponsive)
            .Should().BeSameAs(StartupCauses.RunningNotServing);

    [Fact]
    public void Disruptive_cause_is_never_selected_by_the_state_alone() =>
        Definitions.Where(IsDisruptive).Should().NotBeEmpty()
            .And.AllSatisfy(cause => cause.Condition.Should().NotBeNull(cause.Name));

    [Theory]
    [InlineData(0, "cut_from_peers", "repair network")]
    [InlineData(900, "no_leader", "look ")]
    public void Leaderless_member_is_called_partitioned_only_if_no_heartbeats_arrive(double received, string cause, string step)
    {
        var first = new MemberMetricsSample(At(1), false, 7);
        var second = first with { RequestedAt = At(3), ReceivedFromPeers = new Dictionary<ulong, double> { [2] = received } };
        var member = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 0)) with { Storage = new StorageSamples([first, second], null) };
        var cluster = TestClusters.CreateState(
            [member, TestClusters.CreateEndpoint(2, TestMembers.Status(2, 2)), TestClusters.CreateEndpoint(3, TestMembers.Status(3, 2))],
            stateOverrides: (1, EndpointState.NoLeader, null));

        GetCauseAndStep(cluster).Should().Be((cause, step));
    }

    [Fact]
    public void Every_unhealthy_state_has_a_fallback_cause()
    {
        var cluster = TestClusters.Healthy();
        foreach (var state in EnumLabels.All<EndpointState>().Where(state => !EndpointStateTraits.Get(state).IsNormal))
        {
            var locations = EnumLabels.All<StallLocation>().Where(location => location.ToEndpointState() == state).Cast<StallLocation?>()
                .DefaultIfEmpty(null);
            foreach (var location in locations)
            {
                CauseCatalog.Find(new(cluster.Endpoints[0] with { State = state, Stall = location }, cluster))
                    .Should().NotBeNull($"{state} {location}");
            }
        }
    }

    [Theory]
    [InlineData(FailureReason.Dns, ConnectionProblem.DnsUnresponsive, "name_server_silent", "repair names")]
    [InlineData(FailureReason.Dns, ConnectionProblem.HostNotFound, "name_unknown", "correct configuration")]
    [InlineData(FailureReason.Connect, ConnectionProblem.ConnectionRefused, "down", "look ")]
    [InlineData(FailureReason.Connect, ConnectionProblem.HostUnreachable, "unreachable", "look ")]
    [InlineData(FailureReason.Unavailable, ConnectionProblem.NoBackend, "no_backend", "open way")]
    [InlineData(FailureReason.Unavailable, ConnectionProblem.ClosedWithoutResponse, "wrong_scheme", "correct configuration")]
    [InlineData(FailureReason.Tls, ConnectionProblem.TlsRequired, "wrong_scheme", "correct configuration")]
    [InlineData(FailureReason.Tls, ConnectionProblem.PlaintextRequired, "wrong_scheme", "correct configuration")]
    [InlineData(FailureReason.Tls, ConnectionProblem.NoClientCertificate, "no_client_certificate", "correct credentials")]
    [InlineData(FailureReason.Tls, ConnectionProblem.ClientCertificateExpired, "client_certificate_expired", "renew client_certificate")]
    [InlineData(FailureReason.Tls, ConnectionProblem.ClientCertificateRejected, "client_certificate_refused", "correct credentials")]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateExpired, "certificate_expired", "renew certificate")]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateNameMismatch, "certificate_of_another_name", "correct configuration")]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateUntrusted, "certificate_untrusted", "correct credentials")]
    [InlineData(FailureReason.Tls, null, "tls_error", "look ")]
    [InlineData(FailureReason.Protocol, ConnectionProblem.NotEtcd, "not_etcd", "correct configuration")]
    internal void Connection_problem_selects_the_cause_and_first_step(
        FailureReason reason, ConnectionProblem? problem, string cause, string step)
    {
        var diagnosed = Diagnosis.Diagnose(CreateCluster(CreateFailingEndpoint(reason, problem)));

        (diagnosed.FirstStep!.Cause.Name, FormatStep(diagnosed)).Should().Be((cause, step));
        diagnosed.GetSingleStep(f => f.Endpoint == "m1:2379" && f.IsFault).Text.Should().Be(diagnosed.FirstStep.Text);
    }

    [Theory]
    [InlineData(EndpointState.Healthy, "removed")]
    [InlineData(EndpointState.Foreign, "down")]
    internal void Member_of_another_cluster_is_not_reported_as_removed(EndpointState before, string cause)
    {
        var probes = CreateFailingEndpoint(FailureReason.Connect, ConnectionProblem.ConnectionRefused) with { LastMemberId = 99 };

        var endpoint = new EndpointHealth(probes, EndpointState.Unreachable) { PreviousState = before };

        CauseCatalog.Find(new(endpoint, TestClusters.Healthy()))!.Name.Should().Be(cause);
    }

    /// <summary>The kernel still accepts connections for a hung process. A machine that is down accepts none.</summary>
    [Theory]
    [InlineData(true, "silent", "look ")]
    [InlineData(false, "silent", "look ")]
    [InlineData(null, "silent", "look ")]
    public void Unresponsive_member_is_not_called_frozen_without_peer_traffic_samples(bool? accepts, string cause, string step)
    {
        var diagnosed =
            Diagnosis.Diagnose(CreateCluster(CreateFailingEndpoint(FailureReason.Timeout, null) with { AcceptsConnections = accepts }));

        (diagnosed.FirstStep!.Cause.Name, FormatStep(diagnosed)).Should().Be((cause, step));
    }

    /// <summary>The member's last get failed at second 0, and the other members have a leader.</summary>
    [Theory]
    [InlineData(FailureReason.LeaderChanged, 3, -1, -1, "leader_changed")]
    [InlineData(FailureReason.LeaderChanged, 0, 1, -1, "no_leader")]
    [InlineData(FailureReason.NoLeader, 3, 1, -1, "leader_changed")]
    [InlineData(FailureReason.NoLeader, 3, -1, -1, "no_leader")]
    [InlineData(FailureReason.NoLeader, 0, 1, 2, "leader_changed")]
    [InlineData(FailureReason.NoLeader, 0, 2, 1, "no_leader")]
    internal void Member_that_has_regained_a_leader_is_not_reported_as_partitioned(
        FailureReason get, ulong leader, int statusAt, int putAt, string cause)
    {
        var member = TestClusters.CreateEndpoint(1, TestMembers.Status(1, leader), 3, (ProbeOperation.Get, get, "test error"));
        var (put, sampledAt) = (member.Operations[0], At(statusAt));
        member = member with
        {
            Sample = member.Sample! with { SentAt = sampledAt, ReceivedAt = sampledAt },
            Operations = [put with { Last = put.Last!.Value with { SentAt = At(putAt) } }, .. member.Operations.Skip(1)],
        };
        var cluster = TestClusters.CreateState(
            [member, TestClusters.CreateEndpoint(2, TestMembers.Status(2, 3)), TestClusters.CreateEndpoint(3, TestMembers.Status(3, 3))],
            stateOverrides: (1, EndpointState.NoLeader, null));

        Diagnosis.Diagnose(cluster).Findings.Single(f => f.Endpoint == "m1:2379" && f.IsFault).Cause!.Name.Should().Be(cause);
    }

    [Fact]
    public void Unresponsive_member_that_must_be_part_of_the_quorum_is_not_restarted()
    {
        var unresponsive = CreateFailingEndpoint(FailureReason.Timeout, null) with { AcceptsConnections = true };
        var down = CreateFailingEndpoint(FailureReason.Connect, ConnectionProblem.ConnectionRefused, 2);

        // Writes are acknowledged although only one member visibly participates, so the unresponsive member must also participate.
        var diagnosed = DiagnosisSequence.Sustain(
            TestClusters.CreateState([unresponsive, down, TestClusters.CreateEndpoint(3, TestMembers.Status(3, 3))]));

        FormatStep(diagnosed).Should().Be("look ");
        diagnosed.FirstStep!.Endpoint.Should().Be("m2:2379");
        diagnosed.GetSingleStep(f => f.Endpoint == "m1:2379").Text.Should().StartWith(Phrases.CauseNotDetermined);
    }

    [Fact]
    public void Member_that_is_down_comes_before_a_stalled_one()
    {
        var hung = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 3), 3, (ProbeOperation.Put, FailureReason.Timeout, "test error"));
        var diagnosed = DiagnosisSequence.Sustain(TestClusters.CreateState(
            [hung, CreateFailingEndpoint(FailureReason.Connect, ConnectionProblem.ConnectionRefused, 2),
                TestClusters.CreateEndpoint(3, TestMembers.Status(3, 3))],
            stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Disk)));

        diagnosed.FirstStep!.Should().BeEquivalentTo(new { Cause = new { Name = "down" }, Endpoint = "m2:2379" });
    }

    [Theory]
    [InlineData(300, "name_unknown")]
    [InlineData(0, "down")]
    public void Member_that_loses_its_DNS_record_is_down_only_without_peer_traffic(double receivedBytes, string cause)
    {
        var endpoint = CreateFailingEndpoint(FailureReason.Dns, ConnectionProblem.HostNotFound) with { Kind = EndpointKind.Member };

        GetCauseAndStep(CreateCluster(endpoint).With(CreatePeerTraffic(2, receivedBytes))).Cause.Should().Be(cause);
    }

    /// <summary>The peers receive traffic from the member, so a restart would not help.</summary>
    [Theory]
    [InlineData(FailureReason.Timeout, null, "cut_from_clients", "open way")]
    [InlineData(FailureReason.Connect, ConnectionProblem.ConnectionRefused, "not_serving", "look ")]
    [InlineData(FailureReason.Unavailable, ConnectionProblem.ClosedWithoutResponse, "cut_from_clients", "open way")]
    internal void Member_with_peer_traffic_is_not_restarted(FailureReason reason, ConnectionProblem? problem, string cause, string step)
    {
        var cluster = CreateCluster(CreateFailingEndpoint(reason, problem) with { AcceptsConnections = true });

        GetCauseAndStep(cluster.With(CreatePeerTraffic(2, 300))).Should().Be((cause, step));
        GetCauseAndStep(cluster.With(CreatePeerTraffic(2, 0))).Cause.Should().NotBe(cause);
    }

    /// <summary>The member may be healthy, so no restart is recommended until its peer traffic is known to have stopped.</summary>
    [Theory]
    [InlineData(1, 0, "silent", "look ")]
    [InlineData(2, 0, "frozen", "look ")]
    public void Unresponsive_member_is_restarted_once_its_peer_traffic_has_stopped(
        int seconds, double receivedBytes, string cause, string step) =>
        GetCauseAndStep(CreateCluster(CreateFailingEndpoint(FailureReason.Timeout, null) with { AcceptsConnections = true }) with
        {
            OptionalResults = default(OptionalProbeResults).With(CreatePeerTraffic(seconds, receivedBytes)),
        })
            .Should().Be((cause, step));

    /// <summary>The member was just started and is waiting for data from its peers.</summary>
    [Theory]
    [InlineData(300)]
    [InlineData(0)]
    public void Running_member_that_cannot_join_is_not_restarted_again(double receivedBytes)
    {
        var cluster = CreateCluster(CreateFailingEndpoint(FailureReason.Timeout, null) with { AcceptsConnections = true });

        GetCauseAndStep(cluster with
        {
            Endpoints = [cluster.Endpoints[0] with { PreviousState = EndpointState.Unreachable }, .. cluster.Endpoints.Skip(1)],
            OptionalResults = default(OptionalProbeResults).With(CreatePeerTraffic(2, receivedBytes)),
        }).Should().Be(("silent", "look "));
        GetCauseAndStep(cluster with
        {
            Endpoints = [cluster.Endpoints[0] with { PreviousState = EndpointState.Unreachable }, .. cluster.Endpoints.Skip(1)],
            OptionalResults = default(OptionalProbeResults).With(CreatePeerTraffic(1, 0)),
        }).Should().Be(("silent", "look "), "the peer traffic samples are not conclusive yet");
    }

    /// <summary>
    /// A single member has no peer traffic to check, so it must be checked on its own node.
    /// </summary>
    [Theory]
    [InlineData(EndpointState.Healthy, "silent", "look ")]
    [InlineData(EndpointState.Unreachable, "silent", "look ")]
    internal void Unresponsive_single_member_is_checked_on_its_own_node(
        EndpointState before, string cause, string step)
    {
        var alone = CreateFailingEndpoint(FailureReason.Timeout, null) with { AcceptsConnections = true };
        var cluster = TestClusters.CreateState([alone], writable: false);
        var voter = new Voter(TestMembers.MemberList(1)[0], cluster.Endpoints[0], false);
        cluster = cluster with { View = cluster.View with { Voters = [voter] } };

        GetCauseAndStep(cluster with { Endpoints = [cluster.Endpoints[0] with { PreviousState = before }] }).Should().Be((cause, step));
    }

    /// <summary>Every write waits for the leader's disk, regardless of the order in which the endpoints became slow.</summary>
    [Fact]
    public void Slow_leader_takes_precedence_over_slow_followers()
    {
        var cluster = Diagnosis.Diagnose(TestClusters.CreateState(
            [.. Enumerable.Range(1, 3).Select(i => WithTimedOutPut(TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 3))))],
            stateOverrides: [(1, EndpointState.Slow, null), (3, EndpointState.Slow, null)]));

        FormatStep(cluster).Should().Be("look ");
        GetCauseAndStep(WithSlowDisk(cluster.State, "m3:2379")).Should().Be(("slow_disk", "relieve disk"));
        cluster.FirstStep!.Endpoint.Should().Be("m3:2379");
        new ClusterReport(cluster).Headline.Should().StartWith($"m3 {SlownessCauses.Slow.PresentTense}");

        static EndpointSnapshot WithTimedOutPut(EndpointSnapshot endpoint) => endpoint with
        {
            Operations =
            [
                .. endpoint.Operations.Select(o => o.Operation == ProbeOperation.Put
                    ? o with { RecentTicks = [new TickRecord(TickOutcome.TimedOut, Instant.Origin)] }
                    : o),
            ],
        };
    }

    /// <summary>
    /// A partitioned member has not learned that the alarm was disarmed, so disarming it again would not help. A healthy member looks the
    /// same if its sample is older than those of the others.
    /// </summary>
    [Theory]
    [InlineData(AlarmKind.Corrupt, EndpointState.Corrupt, 0, "alarm_is_over", "look ")]
    [InlineData(AlarmKind.NoSpace, EndpointState.NoSpace, 0, "alarm_is_over", "look ")]
    [InlineData(AlarmKind.Corrupt, EndpointState.Corrupt, 1000, "alarm_disarmed", "wait ")]
    [InlineData(AlarmKind.NoSpace, EndpointState.NoSpace, 1000, "alarm_disarmed", "wait ")]
    internal void Alarm_is_diagnosed_as_stale_only_if_the_others_were_ahead_before_the_member_was_sampled(
        AlarmKind alarm, EndpointState state, int othersSampledAt, string cause, string step)
    {
        var staleStatus = TestMembers.Status(1, 3, commit: 5) with { Alarms = [new MemberAlarm(alarm, 1)] };
        var cluster = TestClusters.CreateState(
            [
                TestClusters.CreateEndpoint(1, staleStatus, 3, (ProbeOperation.Put, FailureReason.Timeout, "test error")),
                .. new[] { 2, 3 }.Select(i => TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 3, commit: 9))),
            ],
            stateOverrides: (1, state, null));
        var sampled = DiagnosisSequence.At(cluster, othersSampledAt).Endpoints
            .Select(e => e with { Progress = MemberProgress.Update(null, e.Probes.Sample) });

        GetCauseAndStep(cluster with { Endpoints = [.. sampled] }).Should().Be((cause, step));
    }

    /// <summary>The database file has 120 bytes. Before etcd 3.6, only the member's metrics report the quota.</summary>
    [Theory]
    [InlineData(1000, false, 118, "space_available", "disarm alarm")]
    [InlineData(1000, true, 118, "space_available", "disarm alarm")]
    [InlineData(130, false, 118, "no_space", "free space")]
    [InlineData(130, true, 40, "fragmented", "free space")]
    [InlineData(50, false, 60, "no_space", "free space")]
    public void NoSpace_step_depends_on_the_quota_and_the_size_in_use(long quota, bool isFromMetrics, long inUse, string cause, string step)
    {
        var status = TestMembers.Status(1, 1) with
        {
            Alarms = [new MemberAlarm(AlarmKind.NoSpace, 1)],
            DbSize = 120,
            DbSizeInUse = inUse,
            DbSizeQuota = isFromMetrics ? null : quota,
        };
        var metrics = StorageSamples.None.WithSample(new MemberMetricsSample(At(1), false, 7) { QuotaBytes = quota });
        var member = TestClusters.CreateEndpoint(1, status, 1) with { Storage = isFromMetrics ? metrics : null };
        var cluster = TestClusters.CreateState([member]);

        GetCauseAndStep(cluster).Should().Be((cause, step));
        Diagnosis.Diagnose(cluster).FirstStep!.Text.Contains("\"Defragment\"", StringComparison.Ordinal).Should().Be(cause == "fragmented");
    }

    /// <summary>Every database file has 120 bytes, and m1 is the leader.</summary>
    [Theory]
    [InlineData(1000, 1000, 100, false, "quota_differs m3:2379")]
    [InlineData(1000, 1000, 100, true, "quota_differs m3:2379")]
    [InlineData(120, 120, 120, false, "no_space m1:2379")]
    [InlineData(1000, 1000, 1000, false, "space_available m1:2379")]
    public void NoSpace_step_is_for_the_member_that_is_over_its_quota(long first, long second, long third, bool isLearner, string step)
    {
        long[] quotas = [first, second, third];
        var statuses = quotas.Select((quota, i) => TestMembers.Status((ulong)i + 1, 1) with
        {
            Alarms = [new MemberAlarm(AlarmKind.NoSpace, 3)],
            DbSize = 120,
            DbSizeInUse = 118,
            DbSizeQuota = quota,
            IsLearner = isLearner && i == 2,
        });
        var cluster = TestClusters.CreateState([.. statuses.Select((status, i) => TestClusters.CreateEndpoint(i + 1, status))]);

        var advised = DiagnosisSequence.Sustain(cluster).FirstStep!;

        $"{advised.Cause.Name} {advised.Endpoint}".Should().Be(step);
    }

    [Fact]
    public void NoSpace_alarm_of_an_unprobed_member_is_not_called_an_undetermined_cause()
    {
        var status = TestMembers.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.NoSpace, 3)], DbSize = 120, DbSizeQuota = 1000 };

        var step = Diagnosis.Diagnose(TestClusters.CreateState([TestClusters.CreateEndpoint(1, status)])).FirstStep!;

        step.Cause.Should().Be(NoSpaceCauses.NoSpaceElsewhere);
        step.Text.Should().NotContain(Phrases.CauseNotDetermined);
    }

    /// <summary>A member that responds to heartbeats does not have a stalled disk.</summary>
    [Theory]
    [InlineData(3, 40, 0, "disk_hangs", "look ")]
    [InlineData(3, 900, 0, "entries_lost", "look ")]
    [InlineData(11, 900, 0, "entries_lost", "look ")]
    [InlineData(11, 900, 1, "entries_lost", "look ")]
    [InlineData(3, 40, 0, "disk_hangs", "look ", 4)]
    [InlineData(3, 40, 0, "writes_hang", "look ", 30)]
    public void Member_metrics_attribute_an_idle_WAL_to_the_disk_only_if_the_member_ignores_heartbeats(
        int seconds, int sent, int slowReads, string cause, string step, int dropped = 0)
    {
        var first = new MemberMetricsSample(At(1), false, 7) { SentToPeers = [1000, 1000] };
        var samples = StorageSamples.None.WithSample(first);
        DiagnoseStorage(samples).Should().Be(("writes_hang", "look "));
        var second = first with { RequestedAt = At(seconds), SentToPeers = [1040, 1000 + sent], SlowReads = slowReads };
        var signals = Signals.Series.Select(series => series == "etcd_network_peer_sent_failures_total" ? dropped : 0.0);
        second = second with { SignalValues = [.. signals] };
        DiagnoseStorage(samples.WithSample(second)).Should().Be((cause, step));

        static (string, string) DiagnoseStorage(StorageSamples storage)
        {
            var hung =
                TestClusters.CreateEndpoint(1, TestMembers.Status(1, 3), 3, (ProbeOperation.Put, FailureReason.Timeout, "test error")) with
                {
                    Storage = storage,
                };
            var cluster = DiagnosisSequence.Sustain(TestClusters.CreateState(
                [hung, .. new[] { 2, 3 }.Select(i => TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 3)))],
                stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Wal)));
            return (cluster.FirstStep!.Cause.Name, FormatStep(cluster));
        }
    }

    [Theory]
    [InlineData(2, 7, "reads_stand", "look ")]
    [InlineData(12, 7, "reads_stand", "look ")]
    [InlineData(12, 8, "reads_stand", "look ")]
    public void Slow_read_counter_does_not_determine_the_cause_of_stalled_reads(int seconds, int slow, string cause, string step)
    {
        var first = new MemberMetricsSample(At(1), false, 7) { SlowReads = 7 };
        var samples = StorageSamples.None.WithSample(first)
            .WithSample(first with { RequestedAt = At(1 + seconds), SlowReads = slow });
        var cluster = Diagnosis.Diagnose(TestClusters.CreateState(
            [
                TestClusters.CreateEndpoint(1, TestMembers.Status(1, 3)) with { Storage = samples },
                .. new[] { 2, 3 }.Select(i => TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 3))),
            ],
            stateOverrides: (1, EndpointState.ReadStalled, null)));

        (cluster.FirstStep!.Cause.Name, FormatStep(cluster)).Should().Be((cause, step));
    }

    [Fact]
    public void Authentication_failure_on_all_endpoints_reports_write_availability_as_unknown()
    {
        var all = Enumerable.Range(1, 3).Select(i => CreateFailingEndpoint(FailureReason.Unauthenticated, null, i)).ToList();

        var diagnosed = Diagnosis.Diagnose(TestClusters.CreateState(all, writable: null, clusterFailure: FailureReason.Unauthenticated));

        new ClusterReport(diagnosed).Headline.Should()
            .Mention(
                "m1:2379", CredentialCauses.UserRejected.PresentTense, "m2:2379", "m3:2379", Phrases.SameProblem, "not known", "write");
        FormatStep(diagnosed).Should().Be("correct credentials");
    }

    /// <summary>The member has a leader and the cluster is writable. Its disk is only one of the candidates.</summary>
    [Fact]
    public void Write_timeouts_on_one_member_are_attributed_to_its_disk_only_if_its_fsyncs_are_slow()
    {
        var slow = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 2), 3, (ProbeOperation.Put, FailureReason.Timeout, "test error"));

        var diagnosed = Diagnosis.Diagnose(TestClusters.CreateState(
            [slow, TestClusters.CreateEndpoint(2, TestMembers.Status(2, 2)), TestClusters.CreateEndpoint(3, TestMembers.Status(3, 2))],
            stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Undetermined)));

        (diagnosed.FirstStep!.Cause.Name, FormatStep(diagnosed)).Should().Be(("writes_hang", "look "));
        GetCauseAndStep(WithSlowDisk(diagnosed.State, "m1:2379")).Should().Be(("slow_disk", "relieve disk"));
    }

    [Fact]
    public void Corrupt_alarm_on_a_single_member_cluster_is_not_disarmed_without_evidence() =>
        FormatStep(Diagnosis.Diagnose(TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1)], stateOverrides: (1, EndpointState.Corrupt, null)))).Should()
                .Be("look ");

    /// <summary>The behavior of one member cannot be attributed to an endpoint that fronts several members.</summary>
    [Fact]
    public void Write_stall_behind_a_load_balancer_is_not_attributed_to_a_disk()
    {
        var gateway = CreateFailingEndpoint(FailureReason.Timeout, null) with { Kind = EndpointKind.Gateway };
        var cluster =
            TestClusters.CreateState([gateway], writable: false, stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Undetermined));

        var diagnosed = Diagnosis.Diagnose(cluster);

        diagnosed.FirstStep!.Cause.Name.Should().Be("part_hangs");
        diagnosed.Findings.Should().Contain(f => f.Text.Mentions(ProxyCauses.ProxyPartlyUnresponsive.PresentTense));
    }

    private static bool IsDisruptive(Cause cause) =>
        cause.Action is RemediationAction.Stop or RemediationAction.Restart or RemediationAction.Replace;

    private static EndpointSnapshot CreateFailingEndpoint(FailureReason reason, ConnectionProblem? problem, int number = 1)
    {
        var endpoint =
            TestClusters.CreateEndpoint(number, null, 3, [.. AllOperations.Select(operation => (operation, reason, "test error"))]);
        return endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Last = o.Last!.Value with { Problem = problem } })],
        };
    }

    private static ClusterState CreateCluster(EndpointSnapshot first) =>
        TestClusters.CreateState(
            [first, TestClusters.CreateEndpoint(2, TestMembers.Status(2, 2)), TestClusters.CreateEndpoint(3, TestMembers.Status(3, 2))]);

    /// <summary>Adds metrics in which the endpoint's member has slow fsyncs.</summary>
    private static ClusterState WithSlowDisk(ClusterState cluster, string endpoint) => cluster with
    {
        Endpoints =
        [
            .. cluster.Endpoints.Select(e =>
                e.Label == endpoint ? e with { Probes = e.Probes with { Metrics = SimulatedCluster.WithFsyncs(1) } } : e),
        ],
    };

    private static (string Cause, string Step) GetCauseAndStep(ClusterState cluster)
    {
        var diagnosed = DiagnosisSequence.Sustain(cluster);
        return (diagnosed.FirstStep!.Cause.Name, FormatStep(diagnosed));
    }

    /// <summary>Creates samples in which the leader received the given number of bytes from member 1 in the given time.</summary>
    private static PeerTrafficSamples CreatePeerTraffic(double seconds, double receivedBytes) => new(
    [
        new PeerTrafficSample(At(5), 2, 2, new Dictionary<ulong, double> { [1] = 100 }),
        new PeerTrafficSample(At(5 + seconds), 2, 2, new Dictionary<ulong, double> { [1] = 100 + receivedBytes }),
    ]);

    private static string FormatStep(Diagnosis diagnosed) =>
        $"{diagnosed.FirstStep!.Cause.Verb.Label()} "
        + $"{(diagnosed.FirstStep.Target == RemediationTarget.None ? "" : diagnosed.FirstStep.Target.Label())}";
}
