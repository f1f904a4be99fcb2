using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Tests.Configuration;

/// <summary>Tests the assignment of cluster names to shards.</summary>
public sealed class ShardConfigurationTests
{
    private static readonly string[] Names = [.. Enumerable.Range(0, 10_000).Select(i => $"c{i}")];

    public static TheoryData<int> Totals { get; } = [1, 2, 3, 4, 7, 10, 32];

    /// <summary>
    /// The values come from a separate implementation of both hashes. Never update them: exporters of different versions would probe some
    /// clusters twice and others not at all.
    /// </summary>
    [Theory]
    [InlineData("default", 0, 2, 3, 4, 461)]
    [InlineData("prod", 0, 0, 0, 5, 70)]
    [InlineData("c0", 0, 2, 3, 3, 786)]
    [InlineData("c1", 1, 2, 3, 3, 568)]
    [InlineData("c9999", 0, 0, 0, 4, 548)]
    [InlineData("tenant-42/events", 0, 2, 2, 8, 678)]
    [InlineData("z\u00fcrich", 1, 2, 3, 3, 262)]
    public void Assignment_never_changes(string name, params int[] owners) =>
        new[] { 2, 3, 4, 10, 1000 }.Select(total => GetOwner(name, total)).Should().Equal(owners);

    [Theory]
    [MemberData(nameof(Totals))]
    public void Every_cluster_belongs_to_exactly_one_shard(int total)
    {
        var shards = Enumerable.Range(0, total).Select(ordinal => new ShardConfiguration { Ordinal = ordinal, Total = total }).ToList();

        Names.Where(name => shards.Count(shard => shard.Owns(name)) != 1).Should().BeEmpty();
    }

    [Theory]
    [MemberData(nameof(Totals))]
    public void Adding_a_shard_moves_only_its_share_of_the_clusters_and_only_to_it(int total)
    {
        var moved = Names.Where(name => GetOwner(name, total) != GetOwner(name, total + 1)).ToList();

        moved.Select(name => GetOwner(name, total + 1)).Distinct().Should().Equal(total);
        ((double)moved.Count * (total + 1) / Names.Length).Should().BeApproximately(1, 0.15);
    }

    [Theory]
    [MemberData(nameof(Totals))]
    public void Similar_names_are_spread_evenly(int total) =>
        Names.CountBy(name => GetOwner(name, total)).Select(shard => (double)shard.Value * total / Names.Length).Should()
            .HaveCount(total).And.AllSatisfy(share => share.Should().BeApproximately(1, 0.15));

    private static int GetOwner(string name, int total) => new ShardConfiguration { Total = total }.GetOwner(name);
}
