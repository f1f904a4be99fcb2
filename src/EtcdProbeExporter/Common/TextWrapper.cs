using System.Text;

namespace EtcdProbeExporter.Common;

/// <summary>Wraps text at spaces, for a terminal or a file.</summary>
internal static class TextWrapper
{
    /// <summary>Wraps a sentence to the given width. The result ends with a line break.</summary>
    /// <param name="startColumn">The number of columns already used on the first line.</param>
    /// <param name="indent">The prefix of every line after the first.</param>
    public static string Wrap(string sentence, int startColumn, string indent, int width) =>
        Wrap(sentence.Split(' '), startColumn, indent, width);

    /// <summary>Wraps text that may end with a shell command. The command gets one line of its own, so that it can be pasted.</summary>
    public static string WrapBeforeCommand(string text, string? command, int startColumn, string indent, int width) =>
        command is not null && text.EndsWith(command, StringComparison.Ordinal)
            ? $"{Wrap(text[..^command.Length].TrimEnd(), startColumn, indent, width)}{indent}  {command}\n"
            : Wrap(text, startColumn, indent, width);

    /// <summary>Wraps a sequence of words. A word is never split, even if it contains spaces.</summary>
    public static string Wrap(IEnumerable<string> words, int startColumn, string indent, int width)
    {
        var text = new StringBuilder();
        var column = startColumn;
        foreach (var (index, word) in words.Index())
        {
            if (index > 0 && column + word.Length > width)
            {
                text.Append('\n').Append(indent);
                column = indent.Length;
            }
            else if (index > 0)
            {
                text.Append(' ');
            }

            text.Append(word);
            column += word.Length + 1;
        }

        return text.Append('\n').ToString();
    }
}
