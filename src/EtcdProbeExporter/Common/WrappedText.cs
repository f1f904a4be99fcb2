using System.Text;

namespace EtcdProbeExporter.Common;

/// <summary>Sentences broken at spaces, for a terminal or a file.</summary>
internal static class WrappedText
{
    /// <summary>With the end of its last line.</summary>
    /// <param name="used">So many columns of the first line are taken.</param>
    /// <param name="indent">What stands before the other lines.</param>
    public static string Of(string sentence, int used, string indent, int width) => Of(sentence.Split(' '), used, indent, width);

    /// <summary>The same of words, which may hold spaces that are no place for a break.</summary>
    public static string Of(IEnumerable<string> words, int used, string indent, int width)
    {
        var (text, column) = (new StringBuilder(), used);
        foreach (var (index, word) in words.Index())
        {
            var fits = index == 0 || column + word.Length <= width;
            text.Append(index == 0 ? "" : fits ? " " : $"\n{indent}").Append(word);
            column = (fits ? column : indent.Length) + word.Length + 1;
        }

        return text.Append('\n').ToString();
    }
}
