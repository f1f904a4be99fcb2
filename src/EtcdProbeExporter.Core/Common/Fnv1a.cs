namespace EtcdProbeExporter.Common;

/// <summary>Computes FNV-1a hashes. Unlike <see cref="string.GetHashCode()"/>, they are the same in every process.</summary>
internal static class Fnv1a
{
    // The low 32 bits of a product depend only on the low 32 bits of its factors.
    public static uint Hash32(ReadOnlySpan<byte> bytes) => unchecked((uint)Hash(bytes, offsetBasis: 2166136261, prime: 16777619));

    public static ulong Hash64(ReadOnlySpan<byte> bytes) => Hash(bytes, offsetBasis: 14695981039346656037, prime: 1099511628211);

    private static ulong Hash(ReadOnlySpan<byte> bytes, ulong offsetBasis, ulong prime)
    {
        var hash = offsetBasis;
        foreach (var value in bytes)
        {
            hash = unchecked((hash ^ value) * prime);
        }

        return hash;
    }
}
