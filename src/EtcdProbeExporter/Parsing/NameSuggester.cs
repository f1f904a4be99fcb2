namespace EtcdProbeExporter.Parsing;

/// <summary>Suggests a correction for a misspelled name.</summary>
internal static class NameSuggester
{
    /// <summary>Finds the closest known name. Returns null if it differs by more than one edit per three characters.</summary>
    public static string? Suggest(string input, IEnumerable<string> known)
    {
        var best = known.Select(name => (Name: name, Distance: GetEditDistance(input, name))).OrderBy(candidate => candidate.Distance)
            .FirstOrDefault();
        return best.Name is not null && best.Distance <= Math.Max(1, best.Name.Length / 3) ? best.Name : null;
    }

    private static int GetEditDistance(string a, string b)
    {
        var previous = Enumerable.Range(0, b.Length + 1).ToArray();
        for (var i = 1; i <= a.Length; i++)
        {
            var current = new int[b.Length + 1];
            current[0] = i;
            for (var j = 1; j <= b.Length; j++)
            {
                var replaced = previous[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
                current[j] = Math.Min(replaced, Math.Min(previous[j], current[j - 1]) + 1);
            }

            previous = current;
        }

        return previous[b.Length];
    }
}
