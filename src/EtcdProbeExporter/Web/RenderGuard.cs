using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Keeps a bug in rendering one cluster from failing a response that covers all clusters. If rendering throws, each item is rendered alone
/// to find the ones that fail, and the response is rendered again without their content.
/// </summary>
internal sealed class RenderGuard(InternalErrorReporter errors)
{
    /// <summary>Renders the reports. A report that cannot be rendered is replaced with one that shows only the internal error.</summary>
    public void RenderReports(string route, IReadOnlyList<ClusterReport> reports, Action<IReadOnlyList<ClusterReport>> render) =>
        Render(route, reports, render, report => report.Name, CreatePlaceholder);

    /// <summary>Renders the incidents. An incident that cannot be rendered is omitted.</summary>
    public void RenderIncidents(string route, IReadOnlyList<Incident> incidents, Action<IReadOnlyList<Incident>> render) =>
        Render(route, incidents, render, incident => incident.Cluster, _ => null);

    private void Render<TItem>(
        string route,
        IReadOnlyList<TItem> items,
        Action<IReadOnlyList<TItem>> render,
        Func<TItem, string> getCluster,
        Func<TItem, TItem?> replace)
        where TItem : class
    {
        try
        {
            render(items);
        }
        catch (Exception e)
        {
            var failed = items.Where(item => !CanRender(item)).ToHashSet<TItem>(ReferenceEqualityComparer.Instance);
            render([.. items.Select(item => failed.Contains(item) ? replace(item) : item).OfType<TItem>()]);
            errors.Report(ExporterComponent.HttpRequest, $"{route}, cluster {string.Join(", ", failed.Select(getCluster).Distinct())}", e);
        }

        bool CanRender(TItem item)
        {
            try
            {
                render([item]);
                return true;
            }
            catch (Exception)
            {
                return false; // The exception of the first attempt is reported.
            }
        }
    }

    /// <summary>Evaluates an empty snapshot, because any part of the original state may be what cannot be rendered.</summary>
    private static ClusterReport CreatePlaceholder(ClusterReport report)
    {
        var empty = report.State.Probes with { Endpoints = [], Operations = [], ClusterId = null, IsWritable = null };
        return ClusterReport.ForInternalError(new ClusterEvaluator(TimeSpan.Zero).Evaluate(empty, empty.TakenAt), "display");
    }
}
