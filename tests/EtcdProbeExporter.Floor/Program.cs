using System.Globalization;
using EtcdProbeExporter.Floor;

// The benchmarks run this baseline as a separate process. It sends the exporter's requests with plain HTTP/2 or the exporter's libraries,
// or it serves a scrape.
var series = Task.CompletedTask;
if (args is [.. var calls, "keep", var kept, var at])
{
    (args, series) = (calls, KeptSeries.ServeAsync(kept, int.Parse(at, CultureInfo.InvariantCulture)));
}

switch (args)
{
    case [("bare" or "packaged") and var client, var addresses, var interval, var span]
        when double.TryParse(interval, CultureInfo.InvariantCulture, out var seconds)
        && double.TryParse(span, CultureInfo.InvariantCulture, out var measured):
        await Rounds.RunAsync(
            addresses.Split(','),
            TimeSpan.FromSeconds(seconds),
            TimeSpan.FromSeconds(measured),
            client == "bare" ? BareClient.Open : static endpoint => new PackagedClient(endpoint),
            series);
        return 0;
    case ["serve", var path, var listen] when int.TryParse(listen, CultureInfo.InvariantCulture, out var port):
        await BareServer.RunAsync(path, port);
        return 0;
    default:
        await Console.Error.WriteLineAsync(
            "usage: floor bare|packaged ENDPOINT[,ENDPOINT…] INTERVAL SPAN [keep FILE PORT] | serve FILE PORT");
        return 2;
}
