using System.Globalization;
using System.Text;
using EtcdProbeExporter.Harness.Etcd;

namespace EtcdProbeExporter.Harness.Load;

/// <summary>Writes and deletes large numbers of keys through etcd's JSON gateway.</summary>
internal static class BulkKeys
{
    private const int KeysPerTransaction = 5000;

    /// <summary>The etcd flags that members need to accept transactions of this size.</summary>
    public static readonly string[] EtcdArguments =
        ["--max-txn-ops=10000", "--max-request-bytes=10485760", "--quota-backend-bytes=8589934592"];

    /// <summary>Puts the given number of keys under <c>bulk/</c>.</summary>
    public static async Task PutAsync(EtcdMember member, int count)
    {
        using var http = CreateClient(member);
        for (var first = 0; first < count; first += KeysPerTransaction)
        {
            var puts = Enumerable.Range(first, KeysPerTransaction)
                .Select(i => ToBase64(string.Create(CultureInfo.InvariantCulture, $"bulk/{i:d9}")))
                .Select(key => $$$"""{"requestPut":{"key":"{{{key}}}","value":"dmFsdWU="}}""");
            await PostAsync(http, "/v3/kv/txn", $$"""{"success":[{{string.Join(',', puts)}}]}""");
        }
    }

    /// <summary>Puts the given number of keys under <c>bulk/</c>, one per request, each with a 1 MB value.</summary>
    public static async Task PutLargeAsync(EtcdMember member, int count)
    {
        using var http = CreateClient(member);
        var value = ToBase64(new string('x', 1_000_000));
        for (var i = 0; i < count; i++)
        {
            var key = ToBase64(string.Create(CultureInfo.InvariantCulture, $"bulk/{i:d9}"));
            await PostAsync(http, "/v3/kv/put", $$"""{"key":"{{key}}","value":"{{value}}"}""");
        }
    }

    /// <summary>Writes the same key repeatedly. Each write creates a revision.</summary>
    public static async Task PutRepeatedlyAsync(EtcdMember member, string key, int times, string value = "value")
    {
        using var http = CreateClient(member);
        for (var i = 0; i < times; i++)
        {
            await PostAsync(http, "/v3/kv/put", $$"""{"key":"{{ToBase64(key)}}","value":"{{ToBase64(value)}}"}""");
        }
    }

    /// <summary>
    /// Overwrites one key until the backend quota is exceeded. The writes are small enough that the database is actually full at that
    /// point. Compaction followed by defragmentation frees the space.
    /// </summary>
    public static async Task FillQuotaAsync(EtcdMember member)
    {
        try
        {
            await PutRepeatedlyAsync(member, "filler", 10_000, new string('x', 100_000));
        }
        catch (InvalidOperationException e) when (e.Message.Contains("database space exceeded", StringComparison.Ordinal))
        {
            return;
        }

        throw new InvalidOperationException("the quota was never reached");
    }

    /// <summary>
    /// Deletes all keys under <c>bulk/</c> in one request. The response may be an error, and it may arrive before the deletion completes.
    /// </summary>
    public static async Task DeleteAsync(EtcdMember member)
    {
        using var http = CreateClient(member);
        using var body = new StringContent($$"""{"key":"{{ToBase64("bulk/")}}","range_end":"{{ToBase64("bulk0")}}"}""");
        using var response = await http.PostAsync(new Uri("/v3/kv/deleterange", UriKind.Relative), body);
    }

    private static HttpClient CreateClient(EtcdMember member)
    {
        return new() { BaseAddress = new Uri($"http://{member.Endpoint}"), Timeout = TimeSpan.FromMinutes(2) };
    }

    private static async Task PostAsync(HttpClient http, string path, string json)
    {
        using var body = new StringContent(json);
        using var response = await http.PostAsync(new Uri(path, UriKind.Relative), body);
        if (!response.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"{path}: {(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}");
        }
    }

    private static string ToBase64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}
