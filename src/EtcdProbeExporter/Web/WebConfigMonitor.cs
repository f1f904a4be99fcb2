using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Provides the current contents of the web configuration file. As in exporter-toolkit, the files are checked on every handshake and
/// request. A renewed certificate or a revoked password therefore takes effect without a signal or a restart. If a new version is invalid,
/// the previous one remains in effect.
/// </summary>
internal sealed partial class WebConfigMonitor
{
    private readonly string _path;
    private readonly FileReader _readFile;
    private readonly ILogger _logger;
    private readonly Lock _lock = new();

    private WebConfigFile _current;
    private SettingFileReader _files;

    /// <param name="logger">Receives one message for each new version of the file.</param>
    public WebConfigMonitor(string path, FileReader readFile, ILogger logger)
    {
        _path = path;
        _readFile = readFile;
        _logger = logger;
        (_current, _files, StartupErrors) = Load();
    }

    /// <summary>The errors from the initial load. The list is empty if the file is valid.</summary>
    public IReadOnlyList<ConfigurationError> StartupErrors { get; }

    /// <summary>The configuration in effect. It is reloaded first if any of its files has changed.</summary>
    public WebConfigFile Current
    {
        get
        {
            lock (_lock)
            {
                if (!_files.AreUnchanged())
                {
                    Reload();
                }

                return _current;
            }
        }
    }

    private void Reload()
    {
        (var loaded, _files, var errors) = Load();
        if (errors.Count > 0)
        {
            Log.ReloadFailed(_logger, string.Join("; ", errors));
        }
        else if ((loaded.Tls is null) != (_current.Tls is null))
        {
            // Clients are configured for either HTTP or HTTPS. A mistake in the file must not cause passwords to be sent in plain text.
            Log.ReloadFailed(_logger, $"{_path}: enabling or disabling TLS requires a restart");
        }
        else
        {
            _current = loaded;
            Log.Reloaded(_logger);
        }
    }

    private (WebConfigFile Loaded, SettingFileReader Files, IReadOnlyList<ConfigurationError> Errors) Load()
    {
        var errors = new ConfigurationErrors();
        var files = new SettingFileReader(_readFile, errors);
        var path = new RawSetting(_path, new SettingOrigin(WebSettings.ConfigFile.Flag!));
        var loaded = new WebConfigFile();
        try
        {
            loaded = WebConfigFile.Read(path, files);
        }
        catch (Exception e)
        {
            // This runs on the request path, so an unexpected exception must not keep requests from using the last valid version. The
            // exception message is omitted because it may contain a secret.
            errors.Add(path.CreateError($"internal error: {e.GetType().Name}"));
        }

        return (loaded, files, errors.Errors);
    }

    private static partial class Log
    {
        [LoggerMessage(210, LogLevel.Information, "web config reloaded")]
        public static partial void Reloaded(ILogger logger);

        [LoggerMessage(211, LogLevel.Error, "web config reload failed; keeping the previous config")]
        public static partial void ReloadFailed(ILogger logger, string error);
    }
}
