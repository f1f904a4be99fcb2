using System.Security.Authentication;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>Finds a TLS error in an exception chain and formats it.</summary>
internal static class TlsAlert
{
    public const string NoHttp2 = "the server does not offer HTTP/2 (ALPN h2); this may not be an etcd client port";

    /// <summary>Returns whether the message is that of an alert with which a server rejects a missing or invalid certificate.</summary>
    public static bool RejectsClientCertificate(string? message) =>
        message is not null && message.Contains("alert", StringComparison.Ordinal)
        && (message.Contains("certificate", StringComparison.Ordinal) || message.Contains("unknown ca", StringComparison.Ordinal));

    /// <summary>Returns the message of the TLS error, or null if the chain contains none.</summary>
    public static string? FindMessage(Exception exception)
    {
        string? text = null;
        for (var e = exception; e is not null; e = e.InnerException)
        {
            // .NET's OpenSSL binding has no public exception type; its messages carry OpenSSL's "SSL routines" prefix.
            if (e is AuthenticationException || e.Message.Contains("SSL routines", StringComparison.Ordinal))
            {
                text = e.Message; // The innermost exception is the most specific.
            }
        }

        if (text is null)
        {
            return null;
        }

        return "TLS: " + (text.Contains("no application protocol", StringComparison.Ordinal) ? NoHttp2 : text);
    }
}
