namespace EtcdProbeExporter.Runbooks;

internal enum MarkdownBlockKind
{
    Title,
    Section,

    /// <summary>A paragraph.</summary>
    Text,
    List,
    Commands,
    Table,
}
