using System.Buffers;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>Drives one tab of headless Chromium through the DevTools protocol. Keys and clicks arrive as real input events.</summary>
internal sealed partial class Browser : IAsyncDisposable
{
    private readonly DirectoryInfo _profile = Directory.CreateTempSubdirectory("etcd-probe-browser");
    private readonly ClientWebSocket _socket = new();
    private readonly List<string> _errors = [];
    private readonly RunningProcess _process;
    private string? _session;
    private int _lastId;

    private Browser()
    {
        string[] sandbox = Environment.IsPrivilegedProcess ? ["--no-sandbox"] : []; // Chromium does not start as root otherwise.
        _process = RunningProcess.Start(
            Tools.Browser,
            [
                "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage", "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--remote-debugging-port=0", "--window-size=1200,600", $"--user-data-dir={_profile.FullName}", .. sandbox, "about:blank",
            ]);
    }

    /// <summary>The uncaught exceptions and Content-Security-Policy violations so far.</summary>
    public IReadOnlyList<string> Errors => _errors;

    /// <summary>Starts the browser and loads a page.</summary>
    public static async Task<Browser> OpenAsync(string url)
    {
        var browser = new Browser();
        try
        {
            await browser.ConnectAsync();
            await browser.NavigateAsync(url);
            return browser;
        }
        catch
        {
            await browser.DisposeAsync();
            throw;
        }
    }

    public async Task NavigateAsync(string url)
    {
        await SendAsync("Page.navigate", new { url });
        await WaitForAsync("location.protocol === 'http:' && document.readyState === 'complete'");
    }

    /// <summary>Evaluates a JavaScript expression in the page, awaits it if it is a promise, and returns its value as text.</summary>
    public async Task<string> EvaluateAsync(string expression)
    {
        var response = await SendAsync("Runtime.evaluate", new { expression, awaitPromise = true, returnByValue = true });
        return response["exceptionDetails"] is { } error
            ? throw new InvalidOperationException($"{expression} failed: {error}")
            : $"{response["result"]!["value"]}";
    }

    public Task WaitForAsync(string condition) =>
        Condition.EventuallyAsync(async () => await EvaluateAsync($"Boolean({condition})") == "true", Condition.Deadline, condition);

    /// <summary>Scrolls to the element that the expression returns, and clicks its center.</summary>
    /// <param name="clickCount">2 selects a word, and 3 a paragraph.</param>
    public async Task ClickAsync(string element, int clickCount = 1)
    {
        var box = JsonNode.Parse(await EvaluateAsync(
            $"({element}).scrollIntoView({{ block: 'center' }}), JSON.stringify(({element}).getClientRects()[0])"))!;
        var x = (double)box["x"]! + ((double)box["width"]! / 2);
        var y = (double)box["y"]! + ((double)box["height"]! / 2);
        await SendAsync("Input.dispatchMouseEvent", new { type = "mousePressed", x, y, button = "left", clickCount });
        await SendAsync("Input.dispatchMouseEvent", new { type = "mouseReleased", x, y, button = "left", clickCount });
    }

    public Task PressTabAsync() => PressAsync("Tab", keyCode: 9, text: "");

    public Task PressEnterAsync() => PressAsync("Enter", keyCode: 13, text: "\r");

    /// <summary>Copies the selection, as Ctrl+C does, and returns the content of the clipboard.</summary>
    public async Task<string> CopyAsync()
    {
        string[] commands = ["copy"];
        await SendAsync("Input.dispatchKeyEvent", new { type = "keyDown", commands });
        return await EvaluateAsync("navigator.clipboard.readText()");
    }

    public async ValueTask DisposeAsync()
    {
        // After SIGKILL, the browser's child processes would still write to the profile while it is deleted.
        if (!_process.HasExited)
        {
            await _process.SignalAsync("TERM");
            await _process.WaitForExitAsync();
        }

        await _process.DisposeAsync();
        _socket.Dispose();
        _profile.Delete(recursive: true);
    }

    private async Task ConnectAsync()
    {
        var log = await Condition.EventuallyAsync(
            () => Task.FromResult(_process.Errors), DevToolsUrlRegex().IsMatch, Condition.Deadline, "the browser is listening");
        _socket.Options.Proxy = null;
        await _socket.ConnectAsync(new Uri(DevToolsUrlRegex().Match(log).Value), CancellationToken.None);
        string[] permissions = ["clipboardReadWrite", "clipboardSanitizedWrite"];
        await SendAsync("Browser.grantPermissions", new { permissions });
        var target = await SendAsync("Target.createTarget", new { url = "about:blank" });
        var attached = await SendAsync("Target.attachToTarget", new { targetId = (string?)target["targetId"], flatten = true });
        _session = (string?)attached["sessionId"];
        await SendAsync("Emulation.setFocusEmulationEnabled", new { enabled = true }); // The clipboard requires a focused page.
        await SendAsync("Runtime.enable", new { });
        await SendAsync("Log.enable", new { });
    }

    private async Task PressAsync(string key, int keyCode, string text)
    {
        await SendAsync("Input.dispatchKeyEvent", new { type = "keyDown", key, windowsVirtualKeyCode = keyCode, text });
        await SendAsync("Input.dispatchKeyEvent", new { type = "keyUp", key, windowsVirtualKeyCode = keyCode });
    }

    /// <summary>Sends a command and returns its result. The events that arrive before the result are checked for errors.</summary>
    private async Task<JsonNode> SendAsync(string method, object parameters)
    {
        using var deadline = new CancellationTokenSource(Condition.Deadline);
        var command = new JsonObject { ["id"] = ++_lastId, ["method"] = method, ["params"] = JsonSerializer.SerializeToNode(parameters) };
        if (_session is not null)
        {
            command["sessionId"] = _session;
        }

        await _socket.SendAsync(JsonSerializer.SerializeToUtf8Bytes(command), WebSocketMessageType.Text, true, deadline.Token);
        while (true)
        {
            var message = await ReceiveAsync(deadline.Token);
            if ((int?)message["id"] == _lastId)
            {
                return message["result"] ?? throw new InvalidOperationException($"{method} failed: {message}");
            }

            if ((string?)message["method"] == "Runtime.exceptionThrown" || (string?)message["params"]?["entry"]?["source"] == "security")
            {
                _errors.Add(message.ToJsonString());
            }
        }
    }

    private async Task<JsonNode> ReceiveAsync(CancellationToken cancellationToken)
    {
        var buffer = new ArrayBufferWriter<byte>();
        while (true)
        {
            var frame = await _socket.ReceiveAsync(buffer.GetMemory(4096), cancellationToken);
            buffer.Advance(frame.Count);
            if (frame.EndOfMessage)
            {
                return JsonNode.Parse(buffer.WrittenSpan)!;
            }
        }
    }

    [GeneratedRegex(@"ws://\S+")]
    private static partial Regex DevToolsUrlRegex();
}
