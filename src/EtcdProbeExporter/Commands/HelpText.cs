using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// The help of the program: usage and examples by hand, so that it teaches, and the flags as they are declared. Each command has a page
/// of its own (<see cref="Verb.Help"/>).
/// </summary>
internal static class HelpText
{
    public const int Width = 80;

    /// <summary>Where explanations begin.</summary>
    public const int Column = 30;

    private const string Introduction = """
        etcd-probe-exporter proves from outside, every few seconds, that each etcd
        endpoint and the cluster accept writes and answer reads, and exports what it
        sees to Prometheus.

        Usage:
          etcd-probe-exporter [run] [flags]
              probe continuously, serve metrics over HTTP (default)
          etcd-probe-exporter check [flags] [-o json]
              one round of probes; exit 0 healthy, 1 something is wrong
          etcd-probe-exporter check-disk DIR [-o json]
              whether a disk is fast enough for etcd; exit 0, 1 or 2
          etcd-probe-exporter check-config [flags]
              validate, print the effective configuration; exit 0 or 2
          etcd-probe-exporter rules [flags]
              alert rules, runbooks, dashboards; exit 0 or 2
          etcd-probe-exporter report [flags]
              incidents: cause, duration, impact; exit 0, 1 or 2
          etcd-probe-exporter runbook [NAME] [flags]
              what to do about an alert; exit 0 or 2
          etcd-probe-exporter healthcheck [flags]
              check that the local exporter responds; exit 0 or 1
          etcd-probe-exporter COMMAND --help
              about that command alone

        Examples:
          etcd-probe-exporter check --endpoints 10.0.0.1:2379,10.0.0.2:2379
              one-off check: the table of etcdctl endpoint status, with put and get
              latencies and findings
          etcd-probe-exporter check --endpoints 10.0.0.1:2379 --discover
              one address is enough: that member names the others
          etcd-probe-exporter --endpoints 10.0.0.1:2379,10.0.0.2:2379
              probe two members without TLS, metrics on http://localhost:10379/metrics
          etcd-probe-exporter --endpoints 10.0.0.1:2379 \
              --cacert ca.crt --cert client.crt --key client.key
              with mutual TLS: the flags of etcdctl, with the same meaning
          etcd-probe-exporter --config.file clusters.yml
              several clusters, discovery, and everything else that has no flag
          etcd-probe-exporter rules --output /etc/prometheus/etcd --profile slow-disk
              what Prometheus, Alertmanager and Grafana need, made for slow disks

        """;

    private const string End = """

        Other:
          -h, --help                  this text
          --version                   version and revision

        Exit codes: 0 success, 1 crashed (check: something is wrong), 2 wrong usage or
        configuration refused.

        """;

    public static string Page => Introduction
        + Topics(_ => true)
        + Of(new Topic("Rules (of the command rules, whose help lists all keys):", Verb.Named("rules").Flags))
        + Of(new Topic("Report (of the command report):", Verb.Named("report").Flags))
        + Of(new Topic("Runbook (of the command runbook):", Verb.Named("runbook").Flags))
        + End;

    /// <summary>Flags of the table of settings, with the headings that have any.</summary>
    public static string Topics(Func<Setting, bool> isMeant) => string.Concat(
        SettingTable.Topics.Select(topic => Of(topic with { Rows = [.. topic.Rows.Where(row => row.Flag is not null && isMeant(row))] })));

    public static string Of(Topic topic) => topic.Rows.Count == 0 ? ""
        : $"\n{topic.Heading}\n"
            + string.Concat(topic.Rows.Select(row => Entry(Names(row), Explanation(row))))
            + (topic.Note is null ? "" : $"  {topic.Note}\n");

    public static string Names(Setting setting)
    {
        var shortForm = setting.Flags.FirstOrDefault(name => name.Length == 2) is { } letter ? $"{letter}, " : "";
        return $"{shortForm}{setting.Flag}{(setting.Form.IsSwitch ? "" : $" <{setting.Form.Name}>")}";
    }

    /// <summary>Words, and each fact in the brackets as one of them: it is never torn apart.</summary>
    public static IEnumerable<string> Explanation(Setting setting)
    {
        var preset = setting.DefaultInWords is { } words ? $"default: {words}"
            : setting.DefaultText is { } value ? $"default {value}"
            : null;
        string[] facts = [.. new[] { setting.Variable, preset, setting.Form.LimitText }.OfType<string>()];
        return setting.Help.Split(' ').Concat(
            facts.Select((fact, i) => $"{(i == 0 ? "[" : "")}{fact}{(i == facts.Length - 1 ? "]" : ",")}"));
    }

    /// <summary>In two columns. Names that are too long for theirs have a line for themselves.</summary>
    public static string Entry(string names, IEnumerable<string> words)
    {
        var (first, indent) = ($"  {names}", new string(' ', Column));
        return (first.Length < Column ? first.PadRight(Column) : $"{first}\n{indent}") + WrappedText.Of(words, Column, indent, Width);
    }
}
