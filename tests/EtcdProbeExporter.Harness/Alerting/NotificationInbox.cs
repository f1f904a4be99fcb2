using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Network;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Harness.Alerting;

/// <summary>Stands in for Slack, PagerDuty and a mail server on loopback, and keeps the notifications to each.</summary>
internal sealed partial class NotificationInbox : IAsyncDisposable
{
    public const string Slack = "slack";

    public const string PagerDuty = "pagerduty";

    public const string Email = "email";

    private readonly ConcurrentQueue<(string Channel, Notification Notification)> _received = new();
    private readonly ConcurrentDictionary<string, Notification> _openIncidents = new();
    private readonly ConcurrentQueue<Notification> _pages = new();
    private readonly (int Http, int Smtp) _ports = (Ports.Next(), Ports.Next());
    private readonly WebApplication _app;

    private NotificationInbox()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(IPAddress.Loopback, _ports.Http);
            kestrel.Listen(IPAddress.Loopback, _ports.Smtp, listener => listener.Run(ReceiveMailAsync));
        });
        _app = builder.Build();
        _app.Run(ReceiveRequestAsync);
    }

    /// <summary>The latest notification by channel.</summary>
    public IReadOnlyDictionary<string, Notification> Latest => GetLatest(mentioning: "");

    /// <summary>
    /// The notifications for which a phone rings. PagerDuty appends a trigger to the open incident with the same deduplication key, which
    /// Alertmanager derives from the group (notify/pagerduty/pagerduty.go).
    /// </summary>
    public IReadOnlyList<Notification> Pages => [.. _pages];

    /// <summary>The <see cref="Pages"/> whose incidents have not been resolved.</summary>
    public IReadOnlyList<Notification> OpenPages => [.. _openIncidents.Values];

    /// <summary>The address to set as Alertmanager's <c>pagerduty_url</c>.</summary>
    public string PagerDutyUrl => $"http://127.0.0.1:{_ports.Http}/{PagerDuty}";

    public static async Task<NotificationInbox> StartAsync()
    {
        var inbox = new NotificationInbox();
        await inbox._app.StartAsync();
        return inbox;
    }

    /// <summary>Points the example receivers of the shipped configuration to this inbox, and makes them part of the pager.</summary>
    public string Connect(string configuration)
    {
        var pager = PagerRegex().Match(configuration).Value;
        return configuration.Replace(pager, "", StringComparison.Ordinal)
            .Replace("  - name: slack\n", pager, StringComparison.Ordinal)
            .Replace("  - name: pagerduty\n", "", StringComparison.Ordinal)
            .Replace("  - name: email\n", "", StringComparison.Ordinal)
            .Replace("https://hooks.slack.com", $"http://127.0.0.1:{_ports.Http}", StringComparison.Ordinal)
            .Replace("smtp.example.com:587", $"127.0.0.1:{_ports.Smtp}", StringComparison.Ordinal)
            + $"global: {{ pagerduty_url: '{PagerDutyUrl}', smtp_require_tls: false }}\n";
    }

    /// <summary>Returns the latest notification by channel that mentions an alert. Each group of alerts is sent separately.</summary>
    public IReadOnlyDictionary<string, Notification> GetLatest(string mentioning) => _received
        .Where(one => one.Notification.Text.Contains(mentioning, StringComparison.Ordinal))
        .GroupBy(one => one.Channel, one => one.Notification)
        .ToDictionary(channel => channel.Key, channel => channel.Last());

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task ReceiveRequestAsync(HttpContext context)
    {
        var body = (await JsonNode.ParseAsync(context.Request.Body))!;
        if (body["attachments"]?[0] is { } attachment)
        {
            _received.Enqueue((Slack, new($"{attachment["title"]}", $"{attachment["text"]}", $"{attachment["title_link"]}")));
        }
        else
        {
            ReceivePagerDutyEvent(body);
        }

        await context.Response.WriteAsync("ok");
    }

    private void ReceivePagerDutyEvent(JsonNode body)
    {
        var notification = new Notification($"{body["payload"]!["summary"]}", $"{body["payload"]!["custom_details"]!["firing"]}");
        var key = $"{body["dedup_key"]}";
        if ($"{body["event_action"]}" == "resolve")
        {
            _openIncidents.TryRemove(key, out _);
        }
        else if (_openIncidents.TryAdd(key, notification))
        {
            _pages.Enqueue(notification);
        }

        _received.Enqueue((PagerDuty, notification));
    }

    private async Task ReceiveMailAsync(ConnectionContext connection)
    {
        using var reader = new StreamReader(connection.Transport.Input.AsStream());
        await ReplyAsync(220);
        while (await reader.ReadLineAsync() is { } command)
        {
            if (command == "DATA")
            {
                await ReplyAsync(354);
                var mail = new StringBuilder();
                while (await reader.ReadLineAsync() is { } line and not ".")
                {
                    mail.Append(line.StartsWith('.') ? line[1..] : line).Append('\n'); // The client doubles that period (RFC 5321, 4.5.2).
                }

                _received.Enqueue((Email, ParseMail(mail.ToString())));
            }

            await ReplyAsync(command == "QUIT" ? 221 : 250);
        }

        async Task ReplyAsync(int code) => await connection.Transport.Output.WriteAsync(Encoding.ASCII.GetBytes($"{code} ok\r\n"));
    }

    /// <summary>Returns the subject and the only part, which must be plain ASCII text in the quoted-printable encoding.</summary>
    private static Notification ParseMail(string mail)
    {
        var parts = MailRegex().Match(mail).Groups;
        var text = QuotedPrintableRegex().Replace(
            parts["text"].Value, escape => escape.Length == 2 ? "" : Encoding.ASCII.GetString(Convert.FromHexString(escape.Value[1..])));
        return new(parts["subject"].Value, text);
    }

    [GeneratedRegex(@"  - name: pager\n.*\n")]
    private static partial Regex PagerRegex();

    [GeneratedRegex(@"(?m:^Subject: )(?<subject>[^\n]*).*?text/plain[^\n]*\n\n(?<text>.*?)\n--\w+--\n", RegexOptions.Singleline)]
    private static partial Regex MailRegex();

    [GeneratedRegex("=(\n|[0-9A-F]{2})")]
    private static partial Regex QuotedPrintableRegex();
}

internal sealed record Notification(string Title, string Text, string TitleLink = "");
