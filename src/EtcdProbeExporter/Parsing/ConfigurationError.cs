namespace EtcdProbeExporter.Parsing;

/// <summary>One configuration error or warning.</summary>
/// <param name="Key">
/// The flag, environment variable or key path, such as <c>--probe.interval</c>, <c>ETCDCTL_CERT</c> or <c>clusters[0].probe.key_prefix</c>.
/// </param>
/// <param name="Value">The offending value, or null if there is none or it may contain a secret.</param>
/// <param name="Message">What is wrong and how to fix it.</param>
internal sealed record ConfigurationError(string Key, string? Value, string Message)
{
    public ConfigurationError(SettingOrigin origin, string? value, string message)
        : this(origin.Key, value, message)
    {
        File = origin.File;
        Line = origin.Line;
        Column = origin.Column;
    }

    public string? File { get; }

    public long? Line { get; }

    public long? Column { get; }

    /// <summary>Formats the error as one line that editors can link to: <c>etcd.yml:7: clusters[0].probe.interval "5": …</c>.</summary>
    public override string ToString()
    {
        var position = string.Concat(new[] { Line, Column }.OfType<long>().Select(number => $"{number}:"));
        var location = File is null ? "" : $"{File}:{position} ";
        var quotedValue = Value is null ? "" : $" {QuotedText.Quote(Value)}";
        return $"{location}{Key}{quotedValue}: {Message}";
    }
}
