using EtcdProbeExporter.Web;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Request headers are untrusted. They must never cause an exception or inject text into the response's content type.</summary>
public sealed class HeaderFuzzTests
{
    private static readonly string[] AcceptFragments =
    [
        "text/plain", "application/openmetrics-text", "application/vnd.google.protobuf", "*/*", "text/*", ";q=0.5", ";q=1", ";q=",
        ";version=1.0.0", ";version=\"0.0.4\"",
        "; escaping=allow-utf-8", "; escaping=\"", ";proto=io.prometheus.client.MetricFamily", ";encoding=delimited", "gzip", "identity",
        "*", ",", ", ,", "\"\\", ";;",
    ];

    private static readonly string[] KnownTypes = ["text/plain", "application/openmetrics-text", "application/vnd.google.protobuf"];
    private static readonly string[] Hosts =
    [
        "a", "a.example:10379", "10.0.0.1:1", "[::1]:10379", "[fe80::1]", "x%41", "a:65535", "http://a.example",
    ];
    private static readonly string[] HostFragments =
    [
        ":", "[", "]", "/", "@", "?", "#", "%41", "%", "..", "[::1]", ":99999", " ", "\\", "http://",
    ];

    [Fact]
    public void Mutated_accept_header_selects_a_known_format() => Fuzz.Run(60_000, random =>
    {
        var request = new DefaultHttpContext().Request;
        request.Headers.Accept = Enumerable.Range(0, random.Next(1, 3))
            .Select(_ => random.Mutate(AcceptFragments[random.Next(6)], AcceptFragments))
            .ToArray();

        var format = ExpositionFormat.Select(request.GetTypedHeaders().Accept);

        if (!KnownTypes.Contains(format.ContentType.Split(';')[0]) || format.ContentType.Length > 150
            || format.ContentType.Any(char.IsControl))
        {
            throw new InvalidOperationException($"{request.Headers.Accept} selects {format.ContentType}");
        }
    });

    [Fact]
    public void Cross_origin_check_never_throws_for_mutated_headers() => Fuzz.Run(60_000, random =>
    {
        var request = new DefaultHttpContext().Request;
        request.Headers.Host = random.Mutate(Hosts[random.Next(Hosts.Length)], HostFragments);
        request.Headers.Origin = random.Mutate("http://a.example:10379", HostFragments);

        _ = HttpRequestExtensions.IsCrossOrigin(request, null);
    });
}
