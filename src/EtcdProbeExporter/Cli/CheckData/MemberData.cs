using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>What a member's directory holds, as far as the tests need it. After damage, it has the parts that could be read.</summary>
internal sealed record MemberData
{
    /// <summary>Null if the WAL is missing or damaged.</summary>
    public WalHeader? Wal { get; init; }

    /// <summary>The member list in the database. It is empty if the member was killed before it committed one.</summary>
    public IReadOnlyList<ClusterMember> Members { get; init; } = [];

    /// <summary>The database's record of removed members. A restore of etcd 3.4 keeps it, and can give a member its old ID again.</summary>
    public IReadOnlyList<ulong> RemovedIds { get; init; } = [];

    /// <summary>Whether a member without a client URL in <see cref="Members"/> may have served nonetheless.</summary>
    public bool MayLackClientUrls { get; init; }

    /// <summary>Whether the member has served, but the database lacks its client URL (see <see cref="PublishedUrls"/>).</summary>
    public bool HasServedOnlyInV2Store { get; init; }

    /// <summary>The store's revision, which is 1 before the first write. Null if it could not be read.</summary>
    public long? Revision { get; init; }

    public StoredPut? NewestPut { get; init; }

    /// <summary>Why etcd cannot use the data, or null if no damage was found.</summary>
    public string? Damage { get; init; }

    /// <summary>Whether etcd would start as a new member, which it does if there is no WAL, and no data would be lost by that.</summary>
    public bool IsEmpty => Wal is null && Damage is null;

    public ClusterMember? OwnRow => FindRow(Wal?.MemberId);

    public bool ListsNoOtherVoter => OwnRow is { } own && Members.All(member => member == own || member.IsLearner);

    /// <summary>A member publishes its client URLs when it first serves. If that may have been missed, its writes count instead.</summary>
    public bool HasServed => OwnRow is { ClientUrls.Count: > 0 } || (MayLackClientUrls && Revision > 1);

    public ClusterMember? FindRow(EtcdId? id) => Members.FirstOrDefault(member => member.Id == id?.Value);
}

/// <summary>A put in the database. Its key and value are only compared, and never printed.</summary>
internal sealed record StoredPut(long Revision, byte[] Key, byte[] Value);
