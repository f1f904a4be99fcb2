using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Host;

var stop = ProcessStart.Prepare(); // first of all that takes time
return await CommandLine.RunAsync(args, ExporterHost.RunAsync, CheckRound.RunAsync, CliEnvironment.OfProcess(), stop);
