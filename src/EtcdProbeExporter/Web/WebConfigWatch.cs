using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Provides the current contents of the web configuration file. As in exporter-toolkit, the files are checked on every handshake and
/// request. A renewed certificate or a revoked password therefore takes effect without a signal or a restart. If a new version is invalid,
/// the previous one remains in effect.
/// </summary>
internal sealed partial class WebConfigWatch
{
    private readonly string _path;
    private readonly Func<string, string> _read;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();

    private WebConfigFile _current;
    private NamedFiles _seen;

    /// <param name="read">Reads a file, and throws the same exceptions as File.ReadAllText.</param>
    /// <param name="logger">Receives one message for each new version of the file.</param>
    public WebConfigWatch(string path, Func<string, string> read, ILogger logger)
    {
        (_path, _read, _logger) = (path, read, logger);
        (_current, _seen, AtStart) = Load();
    }

    /// <summary>The errors from the initial load. The list is empty if the file is valid.</summary>
    public IReadOnlyList<ConfigurationError> AtStart { get; }

    /// <summary>The configuration in effect. It is reloaded first if any of its files has changed.</summary>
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
            // Clients are configured for either HTTP or HTTPS. A mistake in the file must not cause passwords to be sent in plain text.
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
            // This runs on the request path, so an unexpected exception must not keep requests from using the last valid version. The
            // exception message is omitted because it may contain a secret.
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
