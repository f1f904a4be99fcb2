using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Hosting;

var stop = ProcessSetup.Initialize(); // This must run before any slow initialization.
return await CommandLine.RunAsync(args, ExporterHost.RunAsync, CheckRunner.RunAsync, CliEnvironment.FromCurrentProcess(), stop);
