using System.Text.Json;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.TestSupport;

/// <summary>Loads the shipped dashboards from their JSON files.</summary>
internal static class Dashboards
{
    /// <summary>The matcher for the cluster variable on a dashboard that shows one cluster.</summary>
    public const string OneClusterMatcher = "etcd_cluster=\"${etcd_cluster:raw}\"";

    /// <summary>The matcher for the cluster variable on a dashboard that shows several clusters.</summary>
    public const string AnyClusterMatcher = "etcd_cluster=~\"$etcd_cluster\"";

    public static string DirectoryPath { get; } = Path.Combine(Repository.Root, "grafana", "dashboards");

    public static IReadOnlyList<Dashboard> All { get; } =
        [.. Directory.GetFiles(DirectoryPath, "*.json").Order(StringComparer.Ordinal).Select(f =>
            new Dashboard(Path.GetFileName(f), JsonElement.Parse(File.ReadAllText(f))))];

    /// <summary>Makes every variable of a query a regular expression, so that a test can substitute a wildcard.</summary>
    public static string UseRegexMatchers(string query) => query.Replace(OneClusterMatcher, AnyClusterMatcher, StringComparison.Ordinal);

    /// <summary>Substitutes the variables as Grafana does. A variable that is not given selects All, or a typical duration.</summary>
    public static string Expand(string query, params (string Name, string Value)[] variables)
    {
        (string Name, string Value)[] values = [.. variables, ("__rate_interval", "4m"), ("__interval", "1m"), ("__range", "10m")];
        return Regex.Replace(
            UseRegexMatchers(query),
            @"\$([a-z_]+)",
            variable => values.FirstOrDefault(value => value.Name == variable.Groups[1].Value).Value ?? ".+");
    }

    /// <summary>Shortens a query's subquery steps and offsets, for a Prometheus that has scraped every second for a short time.</summary>
    public static string Accelerate(string query) =>
        Regex.Replace(query, @":(15s|1m)\]", ":1s]").Replace("offset 1m", "offset 5s", StringComparison.Ordinal);

    internal sealed record Query(string Panel, string Type, string Legend, string Expression)
    {
        /// <summary>The shortest step that Grafana uses, such as <c>1m</c>, or null to use the data source's scrape interval.</summary>
        public string? MinStep { get; init; }

        /// <summary>Whether the query has data only during a certain fault, or only if the site's own job scrapes etcd.</summary>
        public bool IsConditional =>
            Legend is "requests fail or are slow" or "other problems" or "no problem" or "rollback alert" or "no leader" or "{{member_name}}";
    }

    internal sealed record Dashboard(string File, JsonElement Json)
    {
        /// <summary>The panels and rows that are visible when the dashboard opens.</summary>
        public IEnumerable<JsonElement> TopLevel => Json.GetProperty("panels").EnumerateArray();

        /// <summary>All panels, including those in collapsed rows.</summary>
        public IEnumerable<JsonElement> Panels => TopLevel.SelectMany(GetPanels);

        public IEnumerable<JsonElement> Variables => Json.GetProperty("templating").GetProperty("list").EnumerateArray();

        public JsonElement Variable(string name) => Variables.Single(v => v.GetProperty("name").GetString() == name);

        public IEnumerable<Query> Queries =>
            from panel in Panels
            from target in panel.GetProperty("targets").EnumerateArray()
            select new Query(GetText(panel, "title"), GetText(panel, "type"), GetText(target, "legendFormat"), GetText(target, "expr"))
            {
                MinStep = FindText(panel, "interval"),
            };

        public IEnumerable<Query> Annotations => Json.GetProperty("annotations").GetProperty("list").EnumerateArray()
            .Select(a => new Query(GetText(a, "name"), "annotation", "", GetText(a, "expr")) { MinStep = FindText(a, "step") });

        public IEnumerable<string> AnnotationQueries => Annotations.Select(annotation => annotation.Expression);

        public static IEnumerable<JsonElement> GetPanels(JsonElement item) =>
            GetText(item, "type") == "row" ? item.GetProperty("panels").EnumerateArray() : [item];

        private static string GetText(JsonElement element, string property) => element.GetProperty(property).GetString()!;

        private static string? FindText(JsonElement element, string property) =>
            element.TryGetProperty(property, out var value) ? value.GetString() : null;
    }
}
