namespace EtcdProbeExporter.Settings;

/// <summary>
/// The variables of etcdctl that no setting reads. It takes each of its flags from one (etcd, pkg/flags/flag.go: SetPflagsFromEnv), so an
/// environment that works there may say what is to be probed in a way that is not supported here. That is refused: another cluster would be
/// probed, and written to. What changes less is a warning, as in etcdctl.
/// </summary>
internal static class EtcdctlVariables
{
    private const string Prefix = "ETCDCTL_";
    private const string InsecureTransport = "--insecure-transport";
    private const string Token = "--auth-jwt-token";

    private static readonly string[] Known = [.. SettingTable.All.SelectMany(setting => setting.Variables)];

    /// <summary>
    /// What to say of a flag that etcdctl knows and this program does not (etcdctl --help, 3.4 to 3.7, and the flags of its v2 API):
    /// whoever has a command line that works there should not have to guess. Null: no flag of etcdctl.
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

    /// <summary>Not so where a flag says the same in a way that is supported: a flag beats a variable.</summary>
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
