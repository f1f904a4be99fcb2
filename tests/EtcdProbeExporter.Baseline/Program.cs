using System.Globalization;
using EtcdProbeExporter.Baseline;

// The benchmarks run this baseline as a separate process. It sends the exporter's requests with plain HTTP/2 or the exporter's libraries,
// or it serves a scrape.
var seriesServer = Task.CompletedTask;
if (args is [.. var calls, "keep", var seriesFile, var seriesPort])
{
    (args, seriesServer) = (calls, StaticSeriesServer.ServeAsync(seriesFile, int.Parse(seriesPort, CultureInfo.InvariantCulture)));
}

switch (args)
{
    case [("bare" or "packaged") and var client, var addresses, var interval, var duration]
        when double.TryParse(interval, CultureInfo.InvariantCulture, out var intervalSeconds)
        && double.TryParse(duration, CultureInfo.InvariantCulture, out var durationSeconds):
        await BaselineProber.RunAsync(
            addresses.Split(','),
            TimeSpan.FromSeconds(intervalSeconds),
            TimeSpan.FromSeconds(durationSeconds),
            client == "bare" ? BareClient.Create : static endpoint => new LibraryClient(endpoint),
            seriesServer);
        return 0;
    case ["serve", var path, var listen] when int.TryParse(listen, CultureInfo.InvariantCulture, out var port):
        await BareServer.RunAsync(path, port);
        return 0;
    default:
        await Console.Error.WriteLineAsync(
            "usage: baseline bare|packaged ENDPOINT[,ENDPOINT…] INTERVAL SPAN [keep FILE PORT] | serve FILE PORT");
        return 2;
}
