using System.Text;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// The size limit of a PrometheusRule. The Prometheus Operator serializes the object's spec again, and drops all of its rules if the result
/// is larger (MaxConfigMapDataSize and ValidateRule in pkg/operator/rules.go).
/// </summary>
internal static class OperatorLimit
{
    public const int MaxBytes = 524_288;

    /// <summary>Returns the size of a rule file without comments and aliases, in the styles and line width of Go's YAML emitter.</summary>
    public static int Measure(string ruleFile)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var emitter = new Emitter(output, EmitterSettings.Default.WithBestWidth(80).WithNewLine("\n"));
        var parser = new Parser(new StringReader(ruleFile));
        var anchored = new Dictionary<AnchorName, Scalar>();
        while (parser.MoveNext())
        {
            if (parser.Current is Scalar { Anchor.IsEmpty: false } definition)
            {
                anchored[definition.Anchor] = definition;
            }

            var current = parser.Current is AnchorAlias alias ? anchored[alias.Value] : parser.Current!;
            emitter.Emit(current is Scalar scalar ? Restyle(scalar) : current);
        }

        return Encoding.UTF8.GetByteCount(output.ToString());
    }

    private static Scalar Restyle(Scalar scalar)
    {
        var style = scalar switch
        {
            { Style: ScalarStyle.DoubleQuoted } => ScalarStyle.DoubleQuoted,
            _ when scalar.Value.Contains('\n') => ScalarStyle.Literal,
            _ => ScalarStyle.Any,
        };
        return new Scalar(AnchorName.Empty, TagName.Empty, scalar.Value, style, isPlainImplicit: true, isQuotedImplicit: true);
    }
}
