namespace EtcdProbeExporter.Settings;

/// <summary>
/// Checks for etcdctl environment variables that the exporter does not support. etcdctl reads every flag from a variable (etcd,
/// pkg/flags/flag.go: SetPflagsFromEnv), so an environment that works for etcdctl may select its target in an unsupported way. That is an
/// error because the exporter could probe, and write to, the wrong cluster. Other unsupported variables cause a warning, as in etcdctl.
/// </summary>
internal static class EtcdctlVariables
{
    private const string Prefix = "ETCDCTL_";
    private const string InsecureTransport = "--insecure-transport";
    private const string Token = "--auth-jwt-token";

    private static readonly string[] Known = [.. SettingTable.All.SelectMany(setting => setting.Variables)];

    /// <summary>
    /// Gets a hint for an etcdctl flag that the exporter does not support, or null if etcdctl has no such flag. The flags are from etcdctl
    /// --help (3.4 to 3.7) and from its v2 API.
    /// </summary>
    public static string? Hint(string flag) => flag switch
    {
        "--dial-timeout" => "use --probe.timeout, which includes the time to connect",
        "--write-out" or "-w" => "use -w or --write-out with the check subcommand",
        InsecureTransport => "select TLS with the endpoint's scheme: https://HOST:PORT or http://HOST:PORT",
        Token => "token authentication is not supported; use --user",
        "--debug" => "use --log.level debug",
        "--keepalive-time" or "--keepalive-timeout" => "dead connections are detected by --probe.timeout",
        "--hex" or "--max-recv-bytes" or "--max-request-bytes" or "--watch-key" or "--watch-range-end" =>
            "this option applies only to etcdctl",
        "--ca-file" => "use --cacert",
        "--cert-file" => "use --cert",
        "--key-file" => "use --key",
        "--endpoint" or "--peers" or "-C" => "use --endpoints",
        "--username" or "-u" => "use --user",
        "--timeout" or "--total-timeout" => "use --probe.timeout",
        _ => null,
    };

    public static void Judge(IEnumerable<string> names, Func<string, string?> variable, WrittenValues typed, ConfigurationErrors errors)
    {
        var unread = names.Where(name => name.StartsWith(Prefix, StringComparison.Ordinal) && variable(name) is { Length: > 0 });
        foreach (var name in unread.Except(Known).Order(StringComparer.Ordinal))
        {
            Judge(new Written(TypedText.Of(variable(name)!), new Origin(name)), typed, errors);
        }

        foreach (var setting in SettingTable.All)
        {
            var isRead = typed.TextsOf(setting).Any(written => written.Origin.Key == setting.Variable);
            foreach (var older in setting.Variables.Skip(1).Where(
                name => isRead && variable(name) is { Length: > 0 } text && text != variable(setting.Variable!)))
            {
                errors.Warn(new Origin(older), $"ignored because {setting.Variable} is also set");
            }
        }
    }

    private static void Judge(Written set, WrittenValues typed, ConfigurationErrors errors)
    {
        var name = set.Origin.Key[Prefix.Length..];
        var flag = "--" + name.ToLowerInvariant().Replace('_', '-');
        if (name == "API")
        {
            if (set.Text != "3")
            {
                errors.Warn(set, "ignored because the exporter always uses the v3 API");
            }
        }
        else if (Hint(flag) is not { } hint)
        {
            var nearest = NearestName.Find(name, Known.Select(known => known[Prefix.Length..]));
            errors.Warn(set.Origin, $"unrecognized environment variable{(nearest is null ? "" : $"; did you mean {Prefix}{nearest}?")}");
        }
        else if (ChangesWhatIsProbed(flag, set, typed))
        {
            errors.Refuse(flag == Token ? set with { Shown = null } : set, hint);
        }
        else if (flag != InsecureTransport)
        {
            errors.Warn(set.Origin, $"has no effect; {hint}");
        }
    }

    /// <summary>
    /// Returns whether ignoring the variable would change what is probed. It would not if a supported setting overrides it.
    /// </summary>
    private static bool ChangesWhatIsProbed(string flag, Written set, WrittenValues typed) => flag switch
    {
        Token => typed[AuthSettings.Username] is null,
        InsecureTransport => ValueForms.Switch.Parse(set) is (false, null) && !TlsSettings.AreGiven(typed)
            && (typed.TextsOf(ClusterSettings.Endpoints).ToList() is { Count: > 0 } endpoints
                ? endpoints.SelectMany(EndpointsSetting.Split).Any(one => !one.Address.Text.Contains("://", StringComparison.Ordinal))
                : typed[ConfigurationFile.Location] is null),
        _ => false,
    };
}
