using System.Globalization;

namespace EtcdProbeExporter.Campaign;

/// <summary>The command-line options of a fault-injection run.</summary>
internal sealed record CampaignOptions
{
    /// <summary>The default concurrency budget, sized for two cores.</summary>
    public const int DefaultUnits = 9;

    /// <summary>The default budget for remediation trials. They do not check every scrape, so more of them can run at once.</summary>
    public const int BlindUnits = 15;

    public const string Usage = """
        usage: ./eng/fault-injection.sh --minutes N --seed S [OPTION...]   run trials for N minutes
               ./eng/fault-injection.sh --trial K --seed S [OPTION...]     replay trial K of seed S
               ./eng/fault-injection.sh --write    regenerate the figures in docs/accuracy.md from artifacts/fault-injection
               ./eng/fault-injection.sh --list     list the faults and any missing prerequisites

          --remediation      run the automated remediation test, which follows the exporter's first step to repair each fault
          --etcd DIR...      directories with etcd and etcdctl, or their parent directories (as in ETCD_RELEASES)
          --faults NAME,...  inject only these faults
          --quick            skip faults that take minutes or need the whole machine
          --no-alerts        do not run Prometheus and Alertmanager
          --units U          concurrency budget, 9 to 99 (default 9, or three 3-member clusters; 15 with --remediation)
        """;

    public int Minutes { get; private init; }

    public int Seed { get; private init; }

    /// <summary>The trial to replay, or null to run as many trials as the time allows.</summary>
    public int? Episode { get; private init; }

    public IReadOnlyList<string> Etcd { get; private init; } = [];

    /// <summary>The names of the faults to inject, or an empty list for all faults.</summary>
    public IReadOnlyList<string> Faults { get; private init; } = [];

    public bool Alerts { get; private init; } = true;

    /// <summary>Whether to skip faults that take minutes or need the whole machine.</summary>
    public bool Quick { get; private init; }

    /// <summary>The concurrency budget. See <c>TrialPlan.Cost</c>.</summary>
    public int Units { get => field > 0 ? field : Blind ? BlindUnits : DefaultUnits; private init; }

    /// <summary>Whether to run the automated remediation test.</summary>
    public bool Blind { get; private init; }

    public bool Write { get; private init; }

    public bool List { get; private init; }

    /// <summary>The value of ETCD_RELEASES when the process started.</summary>
    public string Releases { get; init; } = "";

    /// <summary>The arguments that affect trial generation, other than the seed and the available releases.</summary>
    public string DrawArguments => string.Concat(
        Faults.Count > 0
            ? $" --faults '{string.Join(',', Faults)}'"
            : "", Quick
            ? " --quick"
            : "", Alerts
            ? ""
            : " --no-alerts");

    /// <summary>Returns the command that replays one trial on this machine.</summary>
    public string Replay(int seed, int episode) => string.Concat(
        Releases.Length > 0 ? $"ETCD_RELEASES={Releases} " : "",
        string.Create(
            CultureInfo.InvariantCulture, $"./eng/fault-injection.sh{(Blind ? " --remediation" : "")} --seed {seed} --trial {episode}"),
        Etcd.Count > 0 ? $" --etcd {string.Join(' ', Etcd)}" : "",
        DrawArguments);

    /// <summary>Parses the arguments and returns either the options or an error message.</summary>
    public static (CampaignOptions? Options, string? Error) Parse(IReadOnlyList<string> arguments)
    {
        var options = new CampaignOptions();
        bool seeded = false, timed = false;
        for (var i = 0; i < arguments.Count; i++)
        {
            var (flag, value) = (arguments[i], i + 1 < arguments.Count ? arguments[i + 1] : null);
            switch (flag)
            {
                case "--minutes" when Number(value) is > 0 and <= 1440 and var minutes:
                    (options, timed) = (options with { Minutes = minutes }, true);
                    i++;
                    break;
                case "--seed" when Number(value) is >= 0 and var seed:
                    (options, seeded) = (options with { Seed = seed }, true);
                    i++;
                    break;
                case "--trial" when Number(value) is >= 0 and var episode:
                    options = options with { Episode = episode };
                    i++;
                    break;
                case "--units" when Number(value) is >= DefaultUnits and <= 99 and var units:
                    options = options with { Units = units };
                    i++;
                    break;
                case "--etcd" when value is not null && Directory.Exists(value):
                    var folders = arguments.Skip(i + 1).TakeWhile(a => !a.StartsWith('-')).ToList();
                    if (folders.Find(f => !Directory.Exists(f)) is { } absent)
                    {
                        return (null, $"--etcd: directory '{absent}' does not exist");
                    }

                    options = options with { Etcd = [.. options.Etcd, .. folders] };
                    i += folders.Count;
                    break;
                case "--faults" when value is not null:
                    options = options with
                    {
                        Faults = value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries),
                    };
                    i++;
                    break;
                case "--no-alerts":
                    options = options with { Alerts = false };
                    break;
                case "--quick":
                    options = options with { Quick = true };
                    break;
                case "--remediation":
                    options = options with { Blind = true };
                    break;
                case "--write":
                    options = options with { Write = true };
                    break;
                case "--list":
                    options = options with { List = true };
                    break;
                case "--minutes" or "--seed" or "--trial" or "--units" or "--etcd" or "--faults":
                    return (null, value is null ? $"{flag} requires a value" : $"{flag}: invalid value '{value}'");
                default:
                    return (null, $"unknown argument '{flag}'");
            }
        }

        var runs = timed || options.Episode is not null;
        return runs && !seeded ? (null, "--seed is required")
            : timed && options.Episode is not null ? (null, "--minutes and --trial are mutually exclusive")
            : !runs && !options.Write && !options.List ? (null, "--minutes or --trial is required")
            : (options, null);
    }

    private static int? Number(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
