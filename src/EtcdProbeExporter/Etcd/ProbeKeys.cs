using EtcdProbeExporter.Settings;
using Google.Protobuf;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The only keys this program writes: one per endpoint and one for the cluster, fixed, under the configured prefix. Several exporters use
/// the same keys, so that their number does not grow the keyspace.
/// </summary>
internal sealed class ProbeKeys
{
    private readonly ByteString _prefix;

    /// <summary>Throws when the prefix may not be written under, although the configuration was checked for that.</summary>
    public ProbeKeys(string prefix)
    {
        if (KeyPrefixRule.Objection(prefix) is { } refusal)
        {
            throw new ArgumentException($"key prefix '{prefix}': {refusal}", nameof(prefix));
        }

        _prefix = ByteString.CopyFromUtf8(prefix);
        Cluster = Named("cluster");
    }

    public ByteString Cluster { get; }

    /// <summary>The key of large values; it is read by those who wrote it, and by no other probe.</summary>
    public ByteString Large => Named("large");

    public ByteString ForEndpoint(string endpointLabel) => Named($"endpoint/{endpointLabel}");

    /// <summary>Checked before every write, so that no defect elsewhere can reach a key that is not ours.</summary>
    public ByteString Checked(ByteString key) =>
        key.Length > _prefix.Length && key.Span.StartsWith(_prefix.Span)
            ? key
            : throw new InvalidOperationException($"refusing to write key '{key.ToStringUtf8()}' outside the probe key prefix");

    /// <summary>
    /// A value of constant size: which exporter wrote, its write number and when (Unix milliseconds). For people who look at the key;
    /// 54 bytes, and blanks up to <paramref name="size"/>.
    /// </summary>
    public static ByteString Value(uint exporter, long sequence, DateTimeOffset at, int size = 54) =>
        ByteString.CopyFromUtf8($"exporter={exporter:x8} seq={sequence:D12} ms={at.ToUnixTimeMilliseconds():D16}".PadRight(size));

    private ByteString Named(string name) => ByteString.CopyFromUtf8(_prefix.ToStringUtf8() + name);
}
