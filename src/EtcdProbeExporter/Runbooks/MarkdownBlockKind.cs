namespace EtcdProbeExporter.Runbooks;

internal enum MarkdownBlockKind
{
    Title,
    Section,
    Subsection,

    /// <summary>A paragraph.</summary>
    Text,
    List,
    NumberedList,
    Commands,
    Table,
}
