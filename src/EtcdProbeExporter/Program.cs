using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Host;

RuntimeVariables.Set();
var stop = StopSignals.Listen(); // first of all that takes time
return await CommandLine.RunAsync(args, ExporterHost.RunAsync, CheckRound.RunAsync, CliEnvironment.OfProcess(), stop);
