using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Tests.Etcd;

public sealed class ClusterIdentityTests
{
    private readonly ClusterIdentity _identity = new();

    [Fact]
    public void Most_common_id_is_used_until_a_majority_has_reported()
    {
        Add("a", "b", "c", "x");
        _identity.Id.Should().BeNull();

        _identity.Record("x", 9);
        _identity.Id.Should().Be(9, "no other endpoint has reported an ID");
        _identity.Record("a", 1);
        _identity.Id.Should().Be(1, "the endpoint configured first wins a tie");
        _identity.Record("b", 1);
        _identity.Record("c", 1);
        _identity.Id.Should().Be(1);
    }

    [Fact]
    public void Settled_id_is_not_changed_by_an_endpoint_of_another_cluster()
    {
        Add("a", "b", "c", "x");
        RecordAll(1, "a", "b", "c");

        _identity.Record("x", 9);
        _identity.Record("x", 9);

        _identity.Id.Should().Be(1);
        _identity.Matches(9).Should().BeFalse();
        _identity.Matches(1).Should().BeTrue();
        _identity.Matches(null).Should().BeTrue();
        _identity.Matches(0).Should().BeTrue("an ID of 0 does not identify a cluster");
    }

    [Fact]
    public void Id_changes_when_a_majority_of_its_endpoints_report_the_same_new_id()
    {
        Add("a", "b", "c");
        RecordAll(1, "a", "b", "c");

        _identity.Record("a", 2);
        _identity.Id.Should().Be(1);
        _identity.Record("b", 3);
        _identity.Id.Should().Be(1, "two different IDs do not form a majority");
        _identity.Record("b", 2);
        _identity.Id.Should().Be(2);
        _identity.Record("c", 2);
        _identity.Id.Should().Be(2);
    }

    [Fact]
    public void Endpoints_that_never_reported_the_settled_id_do_not_count_toward_a_change()
    {
        Add("a", "b", "c", "x", "y", "z");
        RecordAll(1, "a", "b", "c");
        RecordAll(1, "x");
        _identity.Record("x", 9);
        RecordAll(9, "y", "z");

        _identity.Record("a", 9);

        _identity.Id.Should().Be(1, "only two of the four endpoints that reported the ID have changed");
    }

    [Fact]
    public void Cluster_id_of_zero_is_ignored()
    {
        Add("a");
        _identity.Record("a", 0);

        _identity.Id.Should().BeNull();
    }

    [Fact]
    public void Removed_endpoints_do_not_count_toward_the_majority()
    {
        Add("a", "b", "c");
        RecordAll(1, "a", "b", "c");
        _identity.Remove("b");
        _identity.Remove("c");

        _identity.Record("a", 2);

        _identity.Id.Should().Be(2);
    }

    [Fact]
    public void Endpoint_keeps_its_vote_while_another_configuration_still_probes_it()
    {
        Add("a", "b", "c");
        RecordAll(1, "a", "b", "c");
        _identity.Record("a", 2);
        Add("a", "b", "c");

        _identity.Remove("a", "b", "c");

        (_identity.Id, _identity.HasLastReportedId("a"), _identity.HasLastReportedId("b")).Should().Be((1, false, true));
    }

    [Fact]
    public void Survivor_that_reported_a_new_id_before_the_others_were_removed_decides_afterward()
    {
        Add("a", "b", "c");
        RecordAll(1, "a", "b", "c");
        _identity.Record("a", 2);

        _identity.Remove("b", "c");

        _identity.Id.Should().Be(2);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public void Addresses_that_a_reload_adds_outvote_a_lost_member_and_discovered_ones_do_not(bool areConfigured, ulong id)
    {
        Add("a", "b", "c");
        RecordAll(1, "a", "b", "c");
        _identity.Add("d", areConfigured);
        _identity.Add("e", areConfigured);
        RecordAll(2, "d", "e");
        _identity.Id.Should().Be(1);

        _identity.Remove("a", "b");

        _identity.Id.Should().Be(id);
    }

    private void Add(params string[] endpoints) => endpoints.ToList().ForEach(endpoint => _identity.Add(endpoint));

    private void RecordAll(ulong id, params string[] endpoints) => endpoints.ToList().ForEach(e => _identity.Record(e, id));
}
