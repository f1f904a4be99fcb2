using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Settings;

/// <summary>An endpoint before parsing. Its default scheme is not known yet because it depends on the TLS settings.</summary>
internal sealed record WrittenEndpoint(Written Address, Written? Name = null, Written? MetricsUrl = null);

/// <summary>
/// The <c>endpoints</c> setting. Each value is a string with one or more endpoints, optionally named. In the configuration file, a value
/// can also be a mapping that describes one endpoint.
/// </summary>
internal sealed partial class EndpointsSetting(string names, string help)
    : Setting<ClusterConfiguration>(names, ValueForms.Text("list") with { SecretMark = '@' }, help)
{
    public static readonly string[] KeysOfAnEndpoint = ["url", "name", "metrics_url"];

    /// <summary>
    /// Splits a list of endpoints. Besides etcdctl's commas, it accepts whitespace, semicolons, quotes, brackets and JSON arrays, which
    /// templates and other tools produce. The result has at least one item, and an extra separator yields an empty item. <c>NAME=URL</c>
    /// names an endpoint, as in etcd's --initial-cluster.
    /// </summary>
    public static IEnumerable<WrittenEndpoint> Split(Written written)
    {
        var text = string.Concat(written.Text.Where(c => !TypedText.IsQuote(c))).Trim();
        if (IsBracketed(text) && HostName.Ipv6(text[1..^1]) is null)
        {
            text = text[1..^1].Trim();
        }

        return Separator().Split(text).Select(item =>
        {
            var one = written with { Text = item, Shown = item };
            return item.Split('=', 2) is [var name, var address]
                ? new WrittenEndpoint(one with { Text = address }, one with { Text = name })
                : new WrittenEndpoint(one);
        });
    }

    public override void Check(WrittenValues values, ConfigurationErrors errors)
    {
        foreach (var item in values.Items(Name).Where(key => values[key] is null && values[$"{key}.url"] is null))
        {
            errors.Refuse(values.PlaceOf(item), "the url key is required");
        }

        var endpoints = Read(values).ToList();
        foreach (var (address, name, metricsUrl) in endpoints)
        {
            if (name is not null && !GoodName().IsMatch(name.Text))
            {
                Refuse(name, "an endpoint name must be 1 to 64 characters from a-z, A-Z, 0-9 and \".-_:\"");
            }

            var (parsed, objection) = EndpointAddress.Parse(address.Text, tlsByDefault: false);
            Refuse(address, address.Text.Length == 0 && endpoints.Count > 1
                ? "the list has an empty entry; add the missing endpoint or remove the extra separator"
                : objection);
            if (metricsUrl is not null)
            {
                Refuse(metricsUrl, MetricsUrlTemplate.Fill(metricsUrl.Text, parsed?.Host).Objection);
            }
        }

        void Refuse(Written written, string? objection)
        {
            if (errors.Refuse(Form.Shown(written), objection) && !written.IsInFile)
            {
                values.Refuse(this); // Fall back to the file's endpoints, so that their errors are reported too.
            }
        }
    }

    /// <summary>Parses the endpoints with the default scheme that the TLS settings imply, and rejects duplicates.</summary>
    public override ClusterConfiguration Apply(ClusterConfiguration owner, WrittenValues values, NamedFiles files)
    {
        var written = Read(values).ToList();
        if (written.Count == 0 && !ClusterSettings.NameEndpoints(values))
        {
            written.Add(new WrittenEndpoint(new Written(DefaultText!, new Origin(Flag!))));
        }

        var isTls = TlsSettings.AreGiven(values);
        var ofFile = Read(values.Beaten ?? values).ToLookup(one => one.Address.Text);
        var addresses = new List<EndpointAddress>();
        foreach (var endpoint in written)
        {
            if (EndpointAddress.Parse(endpoint.Address.Text, isTls).Address is not { } address)
            {
                continue;
            }

            // An endpoint given by a flag keeps the name and metrics URL that the file defines for the same address.
            var inFile = ofFile[endpoint.Address.Text].ToList();
            var name = endpoint.Name ?? inFile.FindLast(one => one.Name is not null)?.Name;
            var url = endpoint.MetricsUrl ?? inFile.FindLast(one => one.MetricsUrl is not null)?.MetricsUrl;
            var metricsUrl = url is null ? null : MetricsUrlTemplate.Fill(url.Text, address.Host).Url;
            address = address with { Name = name?.Text, MetricsUrl = metricsUrl };
            if (!files.Errors.Refuse(endpoint.Address, Repetition(address, addresses)))
            {
                addresses.Add(address);
            }
        }

        return owner with { Endpoints = addresses };
    }

    public override IEnumerable<string> Print(ClusterConfiguration owner) => owner.Endpoints.Select(endpoint =>
        endpoint is { MetricsUrl: null, Name: null } ? QuotedText.WhereNeeded(endpoint.ToString())
            : "{ "
                + (endpoint.Name is { } name ? $"name: {QuotedText.Of(name)}, " : "")
                + $"url: {QuotedText.Of(endpoint.ToString())}"
                + (endpoint.MetricsUrl is { } url ? $", metrics_url: {QuotedText.Of(url.ToString())}" : "")
                + " }");

    private IEnumerable<WrittenEndpoint> Read(WrittenValues values) => values.Items(Name).SelectMany(key =>
        values[key] is { } text ? Split(text)
        : values[$"{key}.url"] is { } url ? [new WrittenEndpoint(url, values[$"{key}.name"], values[$"{key}.metrics_url"])]
        : []);

    private static string? Repetition(EndpointAddress address, List<EndpointAddress> before) =>
        before.Exists(known => known.Authority == address.Authority) ? $"the endpoint {address.Authority} is listed twice"
        : before.Exists(known => known.Label == address.Label) ? $"the name {address.Label} is listed twice; "
            + "use a unique name or omit it (it is only a label and does not have to match the member name)"
        : null;

    /// <summary>Returns whether the first bracket is closed by the last one. This is false for <c>[::1],[::2]</c>.</summary>
    private static bool IsBracketed(string text)
    {
        var depth = 0;
        for (var i = 0; i < text.Length; i++)
        {
            depth += text[i] switch { '[' => 1, ']' => -1, _ => 0 };
            if (depth <= 0)
            {
                return i > 0 && i == text.Length - 1;
            }
        }

        return false;
    }

    [GeneratedRegex(@"\s*[,;]\s*|\s+")]
    private static partial Regex Separator();

    /// <summary>Matches a valid endpoint name. The name becomes a label value and part of the probe key.</summary>
    [GeneratedRegex(@"\A[a-zA-Z0-9._:-]{1,64}\z")]
    private static partial Regex GoodName();
}
