using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Host;

var stop = ProcessStart.Prepare(); // This must run before any slow initialization.
return await CommandLine.RunAsync(args, ExporterHost.RunAsync, CheckRound.RunAsync, CliEnvironment.OfProcess(), stop);
