using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Host;

var stop = ProcessSetup.Initialize(); // This must run before any slow initialization.
return await CommandLine.RunAsync(args, ExporterHost.RunAsync, CheckRunner.RunAsync, CliEnvironment.FromCurrentProcess(), stop);
