using System.Text.Json;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>Checks that variable values reach queries and links intact, including All and names such as <c>prod (eu+1)</c>.</summary>
public sealed class DashboardVariableTests
{
    /// <summary>The parameters that come from Grafana's own variables: the time range, and the table cell that was clicked.</summary>
    private static readonly string[] BuiltInParameters = ["${__url_time_range}", "var-etcd_cluster=${__value.text:percentencode}"];

    public static TheoryData<string> Files { get; } = [.. Dashboards.All.Select(d => d.File)];

    /// <summary>
    /// The Prometheus data source escapes a value for a regular expression only if its variable allows several values or All
    /// (interpolateQueryExpr). For other variables, its default escaping adds a backslash to an apostrophe, which the raw format avoids.
    /// </summary>
    [Theory]
    [MemberData(nameof(Files))]
    public void Only_variables_that_Grafana_escapes_are_used_as_regular_expressions(string file)
    {
        var dashboard = Dashboards.All.Single(d => d.File == file);
        var matchers = Regex.Matches(dashboard.Json.GetRawText(), """(?<operator>[=!]~?)\\"\$\{?(?<name>\w+)(?<format>:\w+)?""");

        matchers.Select(m => (Name: m.Groups["name"].Value, Use: $"{m.Groups["operator"]}{m.Groups["format"]}")).Distinct().Should()
            .NotBeEmpty().And.AllSatisfy(m => m.Use.Should().Be(AllowsSeveral(dashboard.Variable(m.Name)) ? "=~" : "=:raw", m.Name));
    }

    /// <summary>Grafana does not validate a value from the URL, so a single-valued variable would keep All and match nothing.</summary>
    [Theory]
    [MemberData(nameof(Files))]
    public void Links_pass_encoded_values_that_the_target_variable_accepts(string file)
    {
        var source = Dashboards.All.Single(d => d.File == file);
        var links = Regex.Matches(source.Json.GetRawText(), """/d/(?<uid>[\w-]+)\?(?:(?<parameter>[^&"]+)&?)+""");

        links.Should().NotBeEmpty();
        foreach (Match link in links)
        {
            var target = Dashboards.All.Single(d => d.Json.GetProperty("uid").GetString() == link.Groups["uid"].Value);
            foreach (var parameter in link.Groups["parameter"].Captures.Select(capture => capture.Value).Except(BuiltInParameters))
            {
                var match = Regex.Match(
                    parameter, @"^(?:\$\{(?<to>(?<from>\w+)):queryparam|var-(?<to>\w+)=\$\{(?<from>\w+):percentencode)\}$");
                match.Success.Should().BeTrue("{0} must be URL-encoded", parameter);
                if (AllowsSeveral(source.Variable(match.Groups["from"].Value)))
                {
                    parameter.Should().EndWith(":queryparam}", "only this format passes several values");
                    AllowsSeveral(target.Variable(match.Groups["to"].Value)).Should().BeTrue("{0} can pass All", link.Value);
                }
            }
        }
    }

    private static bool AllowsSeveral(JsonElement variable) =>
        variable.EnumerateObject().Any(property => property is { Name: "multi" or "includeAll", Value.ValueKind: JsonValueKind.True });
}
