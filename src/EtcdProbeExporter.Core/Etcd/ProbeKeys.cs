using EtcdProbeExporter.Configuration;
using Google.Protobuf;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Defines the only keys that the exporter writes: fixed keys under the configured prefix, one per endpoint, one for the cluster and one
/// for large values. All exporters use the same keys, so adding exporters does not grow the keyspace.
/// </summary>
internal sealed class ProbeKeys
{
    private readonly ByteString _prefix;

    /// <summary>Throws if the prefix is unsafe to write under. This repeats the configuration check as a safeguard.</summary>
    public ProbeKeys(string prefix)
    {
        if (KeyPrefixValidator.Validate(prefix) is { } error)
        {
            throw new ArgumentException($"key prefix '{prefix}': {error}", nameof(prefix));
        }

        _prefix = ByteString.CopyFromUtf8(prefix);
        Cluster = CreateKey("cluster");
    }

    public ByteString Cluster { get; }

    /// <summary>The key of the large-value probe. It is written only if it does not exist.</summary>
    public ByteString Large => CreateKey("large");

    /// <summary>The range of all endpoint keys, including those of other exporters and of former endpoints. It excludes the end.</summary>
    public (ByteString From, ByteString End) EndpointRange => (CreateKey("endpoint/"), CreateKey("endpoint0"));

    public ByteString ForEndpoint(string endpointLabel) => CreateKey($"endpoint/{endpointLabel}");

    /// <summary>
    /// Throws if the key is outside the prefix. It is called before every write, so that a bug elsewhere cannot overwrite other data.
    /// </summary>
    public ByteString EnsureUnderPrefix(ByteString key) =>
        key.Length > _prefix.Length && key.Span.StartsWith(_prefix.Span)
            ? key
            : throw new InvalidOperationException($"refusing to write key '{key.ToStringUtf8()}' outside the probe key prefix");

    /// <summary>
    /// Creates a fixed-size value with the exporter ID, the sequence number and the time in Unix milliseconds, for operators who inspect
    /// the key. The text takes 54 bytes and is padded with spaces to <paramref name="size"/>.
    /// </summary>
    public static ByteString CreateValue(uint exporterId, long sequence, DateTimeOffset writtenAt, int size = 54) =>
        ByteString.CopyFromUtf8($"exporter={exporterId:x8} seq={sequence:D12} ms={writtenAt.ToUnixTimeMilliseconds():D16}".PadRight(size));

    private ByteString CreateKey(string name) => ByteString.CopyFromUtf8(_prefix.ToStringUtf8() + name);
}
