using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>A command of the program: its own flags, its help, and what it does.</summary>
internal abstract class Verb(string name, params Setting[] flags)
{
    /// <summary>The first is the same as none.</summary>
    public static IReadOnlyList<Verb> All { get; } =
    [
        new RunCommand(), new CheckConfigCommand(), new HealthCheckCommand(), new CheckCommand(), new CheckDiskCommand(),
        new RulesCommand(), new ReportCommand(), new RunbookCommand(),
    ];

    public string Name => name;

    /// <summary>Those that other verbs refuse.</summary>
    public IReadOnlyList<Setting> Flags => flags;

    /// <summary>Whether a word may follow that is no flag: a folder, a name.</summary>
    public virtual bool TakesWord => false;

    /// <summary>Beside usage the flags that it has for itself, and those of the settings that it reads.</summary>
    public virtual string Help => Usage + HelpText.Of(new Topic("Flags:", [.. flags.Except(SettingTable.All)])) + HelpText.Topics(Reads);

    /// <summary>What its help begins with: how it is called, what it does, how it ends.</summary>
    protected abstract string Usage { get; }

    public static Verb Named(string name) => All.Single(verb => verb.Name == name);

    /// <summary>Returns the exit code.</summary>
    public abstract Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken);

    protected virtual bool Reads(Setting setting) => false;
}

/// <summary>A flag that is no part of the configuration: its verb reads it.</summary>
internal sealed class VerbFlag<T>(string names, ValueForm<T> form, string help) : Setting(names, form, help)
{
    public new ValueForm<T> Form { get; } = form;
}

/// <summary>Exit codes of all verbs; scripts depend on them.</summary>
internal static class ExitCode
{
    public const int Success = 0;

    /// <summary>The process crashed, or <c>check</c> found something wrong.</summary>
    public const int Failure = 1;

    /// <summary>Wrong usage or a refused configuration.</summary>
    public const int Usage = 2;
}
