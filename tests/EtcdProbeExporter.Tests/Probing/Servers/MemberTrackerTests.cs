using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Servers;
using EtcdProbeExporter.Tests.Health.Consensus;

namespace EtcdProbeExporter.Tests.Probing.Servers;

public sealed class MemberTrackerTests
{
    private const ulong OldCluster = 1;
    private const ulong NewCluster = 2;

    private readonly ClusterIdentity _identity = new();

    [Fact]
    public void Status_from_the_old_cluster_is_dropped_once_the_only_endpoint_reports_a_new_one()
    {
        var member = AddMemberOfOldCluster("a:2379");

        member.RecordIds(NewCluster, memberId: 9);

        member.Sample.Should().BeNull();
    }

    [Fact]
    public void Member_that_stays_in_the_old_cluster_keeps_its_status()
    {
        var first = AddMemberOfOldCluster("a:2379");
        var second = AddMemberOfOldCluster("b:2379");
        var survivor = AddMemberOfOldCluster("c:2379");

        first.RecordIds(NewCluster, memberId: 8);
        second.RecordIds(NewCluster, memberId: 9);

        _identity.Id.Should().Be(NewCluster);
        survivor.Sample.Should().NotBeNull();
    }

    /// <summary>
    /// A call that reconnects reports only the IDs. If the kind changed later, discovery would take the load balancer for a second address
    /// of its new member, and remove that member's own endpoint.
    /// </summary>
    [Fact]
    public void ID_of_another_listed_member_makes_the_endpoint_a_gateway_at_once()
    {
        var member = AddFirstOfThreeMembers();

        member.RecordIds(OldCluster, memberId: 2);

        (member.LastId, member.KindDetector.Kind).Should().Be((2UL, EndpointKind.Gateway));
    }

    [Fact]
    public void ID_of_a_replacement_leaves_the_endpoint_a_member()
    {
        var member = AddFirstOfThreeMembers();

        member.RecordIds(OldCluster, memberId: 4);
        member.KindDetector.RecordMemberList([.. TestMembers.MemberList(4).Skip(1)]);

        (member.LastId, member.KindDetector.Kind).Should().Be((4UL, EndpointKind.Member));
    }

    private MemberTracker AddFirstOfThreeMembers()
    {
        var member = AddMemberOfOldCluster("a:2379");
        member.KindDetector.RecordMemberList(TestMembers.MemberList(3));
        member.KindDetector.RecordResponse(connection: 1, memberId: 1);
        member.KindDetector.Kind.Should().Be(EndpointKind.Member);
        return member;
    }

    private MemberTracker AddMemberOfOldCluster(string endpoint)
    {
        var address = new EndpointAddress("http", endpoint, EndpointAddress.DefaultPort);
        _identity.Add(address.Authority);
        var member = new MemberTracker(address, _identity, new EndpointKindDetector(endpoint, static (_, _) => { }));
        member.RecordStatus(new StatusSample(endpoint, TestMembers.Status(1, 1, cluster: OldCluster), At(1), At(2)));
        return member;
    }
}
