namespace EtcdProbeExporter.Settings;

/// <summary>The credentials of an etcd user. Exactly one of <see cref="Password"/> and <see cref="PasswordFile"/> is set.</summary>
internal sealed record AuthConfiguration
{
    public required string Username { get; init; }

    public string? Password { get; init; }

    /// <summary>The password file. It is reread at every login, so rotating the password does not require a reload.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Extracts the password from the content of a password file. Leading and trailing line breaks are removed.</summary>
    public static (string? Password, string? Objection) PasswordIn(string text) => text.Trim('\r', '\n') switch
    {
        var blank when string.IsNullOrWhiteSpace(blank) => (null, "the file is empty"),
        var lines when lines.AsSpan().ContainsAny('\r', '\n') =>
            (null, "the file has more than one line; it must contain only the password"),
        var password => (password, null),
    };

    // The generated ToString would print the password, and configurations can end up in log output.
    public override string ToString() =>
        $"AuthConfiguration {{ Username = {Username}, Password = <secret>, PasswordFile = {PasswordFile} }}";
}

internal static class AuthSettings
{
    private static readonly AuthConfiguration Nobody = new() { Username = "" };

    public static readonly SettingRows<ClusterConfiguration, AuthConfiguration> Rows = new(
        Nobody, cluster => cluster.Auth ?? Nobody, (cluster, auth) => cluster with { Auth = auth });

    public static readonly Setting Username = Rows.Add(
        "auth.username --user ETCDCTL_USER", ValueForms.Text("name[:password]") with { SecretMark = ':' },
        "User name for etcd authentication. The exporter never prompts for a password.",
        auth => auth.Username.Length == 0 ? null : auth.Username, (auth, name) => auth with { Username = name ?? "" });

    public static readonly Setting Password = Rows.Add(
        "auth.password --password ETCDCTL_PASSWORD", ValueForms.Text("password") with { IsSecret = true },
        "Password for etcd authentication. If set, --user is not split at the colon.",
        auth => auth.Password, (auth, text) => auth with { Password = text ?? "" });

    public static readonly Setting PasswordFile = Rows.Add(
        "auth.password_file", ValueForms.File with { Inspect = InspectPassword },
        "File that contains the password. It is reread at every login and used verbatim, except for leading and trailing line breaks.",
        auth => auth.PasswordFile, (auth, path) => auth with { PasswordFile = path });

    private static void InspectPassword(Written path, NamedFiles files)
    {
        if (files.Read(path) is not { } content)
        {
            return;
        }

        var (password, objection) = AuthConfiguration.PasswordIn(content);
        if (!files.Errors.Refuse(path, objection) && TypedText.Oddity(password!) is { } oddity)
        {
            files.Errors.Warn(path, $"the password in the file {oddity}");
        }
    }

    /// <summary>
    /// Splits <c>name:password</c>. As in etcdctl, the value is split only if no separate password is given, so that a user name can
    /// contain a colon (ctlv3/command/global.go: getAuthCfg). A password from a flag or an environment variable overrides the password
    /// file.
    /// </summary>
    public static void SplitUser(WrittenValues typed)
    {
        if (typed[Password] is { Text.Length: 0 })
        {
            typed.Refuse(Password); // An empty password counts as unset.
        }

        if (typed[Password] is null && typed[Username] is { } user && user.Text.Split(':', 2) is [var name, var password])
        {
            typed.Add(Username.Name, user with { Text = name, Shown = name });
            typed.Add(Password.Name, new Written(password, user.Origin));
        }

        if (typed[Password] is { } given)
        {
            typed.Add(PasswordFile.Name, given with { Text = "" });
        }
    }

    /// <summary>Gets the credentials given as flags, or null unless both a user name and a password are given.</summary>
    public static AuthConfiguration? Typed(IReadOnlyDictionary<string, IReadOnlyList<string>> flags, ConfigurationErrors errors)
    {
        var typed = TypedValues.Read([.. Rows.All], flags, _ => null, errors);
        return (typed[Username], typed[Password]) is ({ IsNone: false } user, { } password)
            ? new AuthConfiguration { Username = user.Text, Password = password.Text }
            : null;
    }

    /// <summary>Validates the authentication settings in combination. Without a user name, authentication is disabled.</summary>
    public static ClusterConfiguration Check(ClusterConfiguration cluster, WrittenValues values, ConfigurationErrors errors)
    {
        var (password, file) = (values[Password], values[PasswordFile]);
        if (password is { IsInFile: true } && file is not null)
        {
            errors.Refuse(file, $"set {Password.Key} or {PasswordFile.Key}, not both");
        }

        var secret = (password ?? file)?.Origin;
        if (values[Username] is not { Text.Length: > 0 } user)
        {
            if (secret is { File: not null })
            {
                errors.Refuse(secret, "a password requires auth.username");
            }
            else if (secret is not null)
            {
                // This is only a warning because etcdctl ignores the password, and ETCDCTL_PASSWORD may be set for other reasons.
                errors.Warn(secret, "has no effect without --user or ETCDCTL_USER");
            }

            return cluster with { Auth = null };
        }

        if (secret is null)
        {
            errors.Refuse(user,
                "no password is set for this user; use name:password, --password, ETCDCTL_PASSWORD or auth.password_file "
                    + "(the exporter never prompts)");
        }

        if (password is { IsInFile: false } && TypedText.Oddity(password.Text) is { } oddity)
        {
            errors.Warn(password, $"the password {oddity}");
        }

        if (password is { Text: EffectiveConfiguration.Secret })
        {
            errors.Warn(password, $"{EffectiveConfiguration.Secret} is the placeholder that check-config prints; set the real password");
        }

        if (cluster.Endpoints.FirstOrDefault(endpoint => !endpoint.IsTls) is { } plain)
        {
            errors.Warn(user, $"the password is sent unencrypted to {plain}");
        }

        return cluster;
    }
}
