using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Web;

/// <summary>
/// The web configuration file as it is now. As in exporter-toolkit, each handshake and each request asks, and gets what the files say at
/// that moment: a renewed certificate and a password that was taken away need neither a signal nor a restart. A version that is broken
/// changes nothing.
/// </summary>
internal sealed partial class WebConfigWatch
{
    private readonly string _path;
    private readonly Func<string, string> _read;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();

    private WebConfigFile _current;
    private NamedFiles _seen;

    /// <param name="read">Throws as File.ReadAllText does.</param>
    /// <param name="logger">Gets a line for each new version.</param>
    public WebConfigWatch(string path, Func<string, string> read, ILogger logger)
    {
        (_path, _read, _logger) = (path, read, logger);
        (_current, _seen, AtStart) = Load();
    }

    /// <summary>Why the file cannot be used at all; empty: it can.</summary>
    public IReadOnlyList<ConfigurationError> AtStart { get; }

    /// <summary>What is in force.</summary>
    public WebConfigFile Current
    {
        get
        {
            lock (_gate)
            {
                if (!_seen.AreUnchanged())
                {
                    Follow();
                }

                return _current;
            }
        }
    }

    private void Follow()
    {
        (var loaded, _seen, var errors) = Load();
        if (errors.Count > 0)
        {
            Log.Refused(_logger, string.Join("; ", errors));
        }
        else if (loaded.Tls is null != _current.Tls is null)
        {
            // Clients are set up for the one or the other, and a slip in the file must not make them send passwords in the clear.
            Log.Refused(_logger, $"{_path}: enabling or disabling TLS requires a restart");
        }
        else
        {
            _current = loaded;
            Log.Loaded(_logger);
        }
    }

    private (WebConfigFile Loaded, NamedFiles Seen, IReadOnlyList<ConfigurationError> Errors) Load()
    {
        var errors = new ConfigurationErrors();
        var files = new NamedFiles(_read, errors);
        var path = new Written(_path, new Origin(WebSettings.ConfigFile.Flag!));
        var loaded = new WebConfigFile();
        try
        {
            loaded = WebConfigFile.Read(path, files);
        }
        catch (Exception e)
        {
            // Requests wait for this: what was not foreseen must not keep them from the version that works. Its text may hold a secret.
            errors.Refuse(path.Error($"internal error: {e.GetType().Name}"));
        }

        return (loaded, files, errors.Errors);
    }

    private static partial class Log
    {
        [LoggerMessage(210, LogLevel.Information, "web config reloaded")]
        public static partial void Loaded(ILogger logger);

        [LoggerMessage(211, LogLevel.Error, "web config reload failed; keeping the previous config")]
        public static partial void Refused(ILogger logger, string error);
    }
}
