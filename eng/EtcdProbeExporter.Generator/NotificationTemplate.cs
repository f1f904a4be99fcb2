using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Generator;

/// <summary>Generates Alertmanager's template from <c>etcd.tmpl</c> in this directory, which has each part only once.</summary>
internal static partial class NotificationTemplate
{
    public static string Generate()
    {
        var source = File.ReadAllText(GeneratedFile.GetFullPath("eng/EtcdProbeExporter.Generator/etcd.tmpl"));
        if (SeparatorRegex().Split(source) is not [var common, var newest, var plainText])
        {
            throw new FormatException("etcd.tmpl must have three parts, separated by lines that start with ##");
        }

        var slack = plainText.Replace("\"etcd.", "\"etcd.slack.", StringComparison.Ordinal);
        return (common + plainText + slack).Replace("${newest}\n", newest, StringComparison.Ordinal);
    }

    [GeneratedRegex("^##.*\n", RegexOptions.Multiline)]
    private static partial Regex SeparatorRegex();
}
