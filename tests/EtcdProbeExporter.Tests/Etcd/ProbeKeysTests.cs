using System.Text;
using EtcdProbeExporter.Etcd;
using Google.Protobuf;

namespace EtcdProbeExporter.Tests.Etcd;

public sealed class ProbeKeysTests
{
    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("/r")]
    [InlineData("/registry")]
    [InlineData("/registry/")]
    [InlineData("/registry/etcd-probe/")]
    [InlineData("/registry-of-mine/")]
    [InlineData("/kubernetes.io")]
    [InlineData("/kubernetes.io/etcd-probe/")]
    [InlineData("/openshift")]
    [InlineData("/openshift.io/")]
    [InlineData("/probe\0/")]
    public void Unsafe_key_prefix_is_rejected(string prefix)
    {
        var act = () => new ProbeKeys(prefix);

        act.Should().Throw<ArgumentException>();
    }

    [Fact]
    public void Cluster_and_endpoint_keys_are_fixed_names_under_the_prefix()
    {
        var keys = new ProbeKeys("/etcd-probe/");

        keys.Cluster.ToStringUtf8().Should().Be("/etcd-probe/cluster");
        keys.ForEndpoint("[::1]:2379").ToStringUtf8().Should().Be("/etcd-probe/endpoint/[::1]:2379");
    }

    [Theory]
    [InlineData("/etcd-probe")]
    [InlineData("/etcd-probe/")]
    [InlineData("/registry/pods/x")]
    [InlineData("")]
    public void Key_outside_the_prefix_is_rejected(string key)
    {
        var keys = new ProbeKeys("/etcd-probe/");

        var act = () => keys.EnsureUnderPrefix(ByteString.CopyFromUtf8(key));

        act.Should().Throw<InvalidOperationException>();
        keys.EnsureUnderPrefix(keys.Cluster).Should().BeEquivalentTo(keys.Cluster);
    }

    [Theory]
    [InlineData(0u, 0L, "exporter=00000000 seq=000000000000 ms=0001767323045000")]
    [InlineData(0xdeadbeefu, 123456789012L, "exporter=deadbeef seq=123456789012 ms=0001767323045000")]
    public void Value_has_a_fixed_size_and_contains_exporter_id_sequence_and_time(uint exporter, long sequence, string value)
    {
        var at = new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

        Encoding.ASCII.GetString(ProbeKeys.CreateValue(exporter, sequence, at).Span).Should().Be(value);
    }
}
