using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Etcd;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>
/// A fake etcd member with configurable responses, for testing which requests a monitor sends and when. The integration tests cover the
/// behavior of real members.
/// </summary>
internal sealed class AnsweringMember : IAsyncDisposable
{
    private readonly RecordingPeer _peer;
    private readonly ulong _id;

    private AnsweringMember(RecordingPeer peer, ulong id)
    {
        (_peer, _id) = (peer, id);
        Leader = id;
        var address = EndpointAddress.Parse(peer.Address.Authority, false).Address;
        Address = address!;
        peer.Answers["Status"] = request => !WithholdsStatus ? Status()
            : request.RequiresLeader && Leader == 0 ? EtcdErrors.NoLeader
            : EtcdErrors.PermissionDenied;
        peer.Answers["Put"] = _ => PutRefusal is { } words ? words : new PutResponse { Header = Header() };
        peer.Answers["Range"] = _ => new RangeResponse { Header = Header() };
        peer.Answers["MemberList"] = _ => new MemberListResponse { Header = Header(), Members = { Names.Select(m => m.AsMember()) } };
        peer.Answers["HashKV"] = _ => new HashKVResponse { Header = Header(), Hash = Hash, CompactRevision = 1 };
        Names = [this];
    }

    public EndpointAddress Address { get; }

    public ulong Leader { get; set; }

    public ulong Term { get; set; } = 7;

    public uint Hash { get; set; } = 0xabc;

    public bool WithholdsStatus { get; set; }

    /// <summary>The error message to return for puts, or null to accept them.</summary>
    public string? PutRefusal { get; set; }

    /// <summary>If set, Status responses are blocked until this event is signaled.</summary>
    public ManualResetEventSlim? Holds { get; set; }

    /// <summary>The backend quota in bytes, as reported by etcd 3.6 and later. The database size is always 1,000 bytes.</summary>
    public long Quota { get; set; }

    /// <summary>The leader and term to report, starting with the given Status request number.</summary>
    public (int Status, ulong Leader, ulong Term)? Later { get; set; }

    /// <summary>The members that MemberList returns.</summary>
    public IReadOnlyList<AnsweringMember> Names { get; set; } = [];

    public IReadOnlyList<RecordingPeer.Request> Requests => _peer.Requests;

    public static async Task<AnsweringMember> StartAsync(ulong id) => new(await RecordingPeer.StartAsync(new ManualTime()), id);

    public int Asked(string method) => _peer.Methods.Count(m => m == method);

    public ValueTask DisposeAsync() => _peer.DisposeAsync();

    private StatusResponse Status()
    {
        Holds?.Wait();
        if (Later is { } later && Asked("Status") >= later.Status)
        {
            (Leader, Term) = (later.Leader, later.Term);
        }

        return new StatusResponse
        {
            Header = Header(),
            Leader = Leader,
            RaftTerm = Term,
            RaftIndex = 10,
            RaftAppliedIndex = 10,
            Version = "3.5.16",
            DbSize = 1000,
            DbSizeQuota = Quota,
        };
    }

    private Member AsMember() => new() { ID = _id, Name = $"m{_id}", ClientURLs = { Address.ToString() } };

    private ResponseHeader Header() => new() { ClusterId = 0xc1, MemberId = _id, Revision = 40, RaftTerm = Term };
}
