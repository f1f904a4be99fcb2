using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Servers;

namespace EtcdProbeExporter.Tests.Probing.Servers;

public sealed class EndpointKindDetectorTests
{
    private const ulong A = 0xa, B = 0xb, C = 0xc;
    private const string Authority = "etcd:2379";

    private readonly List<EndpointKind> _reportedKinds = [];
    private readonly EndpointKindDetector _detector;

    public EndpointKindDetectorTests()
    {
        _detector = new EndpointKindDetector(Authority, (_, kind) => _reportedKinds.Add(kind));
    }

    [Fact]
    public void Kind_is_null_until_a_response_and_a_member_list_result_are_recorded()
    {
        _detector.RecordMemberList(CreateMemberList(A, B));
        _detector.Kind.Should().BeNull();

        var other = new EndpointKindDetector(Authority, (_, _) => { });
        other.RecordResponse(1, A);
        other.Kind.Should().BeNull("only the member list distinguishes a proxy from a member");

        other.RecordMemberList(null);
        other.Kind.Should().Be(EndpointKind.Member, "the member list is unavailable");
    }

    [Fact]
    public void Same_member_on_all_connections_is_a_member()
    {
        _detector.RecordMemberList(CreateMemberList(A, B, C));
        for (var connection = 1; connection < 10; connection++)
        {
            _detector.RecordResponse(connection, A);
            _detector.RecordResponse(connection, A);
        }

        _reportedKinds.Should().Equal(EndpointKind.Member);
    }

    [Fact]
    public void Different_listed_members_on_two_connections_indicate_a_gateway()
    {
        _detector.RecordMemberList(null);
        _detector.RecordResponse(1, A);
        _detector.RecordResponse(2, B);
        _detector.Kind.Should().Be(EndpointKind.Member, "the member may have been replaced");

        _detector.RecordMemberList(CreateMemberList(A, B, C));

        _detector.Kind.Should().Be(EndpointKind.Gateway);
    }

    [Fact]
    public void Reappearing_member_ID_indicates_a_gateway_without_a_member_list()
    {
        _detector.RecordMemberList(null);
        foreach (var (connection, member) in new[] { (1, A), (2, B), (3, A) })
        {
            _detector.RecordResponse(connection, member);
        }

        _reportedKinds.Should().Equal(EndpointKind.Member, EndpointKind.Gateway);
    }

    /// <summary>The member ran as a separate cluster in between, in which its ID was C.</summary>
    [Fact]
    public void Member_that_returns_to_its_own_address_with_its_old_ID_is_still_a_member()
    {
        foreach (var (connection, member) in new[] { (1, A), (2, C), (3, A) })
        {
            _detector.RecordResponse(connection, member);
            _detector.RecordMemberList([new ClusterMember(member, "m1", [$"http://{Authority}"], false)]);
        }

        _reportedKinds.Should().Equal(EndpointKind.Member);
    }

    [Fact]
    public void Replaced_member_is_still_a_member()
    {
        _detector.RecordMemberList(CreateMemberList(A, B));
        _detector.RecordResponse(1, A);
        _detector.RecordMemberList(CreateMemberList(B, C));
        _detector.RecordResponse(2, C);
        _detector.RecordResponse(3, C);

        _reportedKinds.Should().Equal(EndpointKind.Member);
    }

    [Fact]
    public void Gateway_remains_one_after_the_members_that_it_reached_are_removed()
    {
        _detector.RecordMemberList(CreateMemberList(A, B, C));
        _detector.RecordResponse(1, A);
        _detector.RecordResponse(2, B);
        _detector.RecordMemberList(CreateMemberList(C));
        for (var connection = 3; connection < 3 + EndpointKindDetector.MaxTrackedConnections; connection++)
        {
            _detector.RecordResponse(connection, C);
        }

        _reportedKinds.Should().Equal(EndpointKind.Member, EndpointKind.Gateway);
    }

    [Fact]
    public void Address_that_moves_from_a_removed_member_to_its_peer_is_a_gateway()
    {
        _detector.RecordMemberList(CreateMemberList(A, B, C));
        _detector.RecordResponse(1, A);
        _detector.RecordMemberList(CreateMemberList(B, C));
        _detector.RecordResponse(2, B);

        _reportedKinds.Should().Equal(EndpointKind.Member, EndpointKind.Gateway);
    }

    [Fact]
    public void Own_address_that_briefly_reached_another_member_is_classified_as_a_member_again()
    {
        _detector.RecordMemberList([.. CreateMemberList(A), new ClusterMember(B, "b", [$"http://{Authority}"], false)]);
        _detector.RecordResponse(1, A);
        for (var connection = 2; connection < 2 + EndpointKindDetector.MaxTrackedConnections; connection++)
        {
            _detector.RecordResponse(connection, B);
        }

        _reportedKinds.Should().Equal(EndpointKind.Member, EndpointKind.Gateway, EndpointKind.Member);
    }

    [Fact]
    public void Two_members_on_one_connection_indicate_a_proxy()
    {
        _detector.RecordMemberList(CreateMemberList(A, B));
        _detector.RecordResponse(1, A);
        _detector.RecordResponse(1, B);
        _detector.RecordResponse(1, A);

        _reportedKinds.Should().Equal(EndpointKind.Member, EndpointKind.Proxy);
    }

    [Fact]
    public void Member_list_without_IDs_indicates_a_proxy()
    {
        _detector.RecordMemberList(CreateMemberList(0));
        _detector.RecordResponse(1, A);

        _reportedKinds.Should().Equal(EndpointKind.Proxy);
    }

    [Fact]
    public void Responses_without_IDs_indicate_a_compatible_server()
    {
        _detector.RecordMemberList(CreateMemberList(0));
        _detector.RecordResponse(1, 0);
        _reportedKinds.Should().Equal(EndpointKind.Compatible);

        _detector.RecordMemberList(CreateMemberList(A));
        _detector.RecordResponse(2, A);
        _reportedKinds.Should().Equal([EndpointKind.Compatible, EndpointKind.Member], "the address now points to another server");
    }

    private static List<ClusterMember> CreateMemberList(params ulong[] ids) => [.. ids.Select(id => new ClusterMember(id, "", [], false))];
}
