namespace EtcdProbeExporter.Configuration;

/// <summary>The credentials of an etcd user. Exactly one of <see cref="Password"/> and <see cref="PasswordFile"/> is set.</summary>
internal sealed record AuthConfiguration
{
    public required string Username { get; init; }

    public string? Password { get; init; }

    /// <summary>The password file. It is reread at every login, so rotating the password does not require a reload.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Extracts the password from the content of a password file. Leading and trailing line breaks are removed.</summary>
    public static (string? Password, string? Error) ParsePasswordFile(string text) => text.Trim('\r', '\n') switch
    {
        var blank when string.IsNullOrWhiteSpace(blank) => (null, "the file is empty"),
        var binary when binary.Contains('\0') => (null, "the password contains NUL characters; save the file as UTF-8"),
        var lines when lines.AsSpan().ContainsAny('\r', '\n') =>
            (null, "the file has more than one line; it must contain only the password"),
        var password => (password, null),
    };

    // The generated ToString would print the password, and configurations can end up in log output.
    public override string ToString() =>
        $"AuthConfiguration {{ Username = {Username}, Password = <secret>, PasswordFile = {PasswordFile} }}";
}
