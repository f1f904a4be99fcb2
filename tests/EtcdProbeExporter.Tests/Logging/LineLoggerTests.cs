using System.Text.Json;
using EtcdProbeExporter.Logging;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Logging;

public sealed class LineLoggerTests : IDisposable
{
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 11, 21, 1, 2, 3, 456, TimeSpan.Zero));
    private readonly StringWriter _output = new();

    public void Dispose() => _output.Dispose();

    [Fact]
    public void Template_placeholders_become_snake_case_keys()
    {
        CreateLogger().LogInformation("probed {EtcdEndpoint} in {Took}, ok {Ok}", "10.0.0.1:2379", TimeSpan.FromMilliseconds(1.5), true);

        _output.ToString().Should().Be(
            "ts=2026-11-21T01:02:03.456Z level=info msg=\"probed 10.0.0.1:2379 in 00:00:00.0015000, ok True\" logger=Prober"
            + " etcd_endpoint=10.0.0.1:2379 took=0.0015s ok=true\n");
    }

    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("", "\"\"")]
    [InlineData("a b", "\"a b\"")]
    [InlineData("a=b", "\"a=b\"")]
    [InlineData("say \"x\"", "\"say \\\"x\\\"\"")]
    [InlineData("one\ntwo\r\t\u0001\u2028", "\"one\\ntwo\\r\\t\\u0001\\u2028\"")]
    [InlineData("c:\\x", "c:\\x")]
    [InlineData("é", "é")]
    public void Logfmt_values_are_quoted_when_needed_and_stay_on_one_line(string value, string expected) =>
        LogLineFormatter.FormatLogfmt("t", [new("key", value)]).Should().Be($"ts=t key={expected}");

    [Fact]
    public void Reserved_and_duplicate_keys_are_dropped()
    {
        CreateLogger().LogWarning("{Level} {Ts} {A} {A}", 1, 2, 3, 4);

        _output.ToString().Should().Be("ts=2026-11-21T01:02:03.456Z level=warn msg=\"1 2 3 4\" logger=Prober a=3\n");
    }

    [Theory]
    [InlineData(LogLevel.Information, LogLevel.Warning, false)]
    [InlineData(LogLevel.Information, LogLevel.Error, true)]
    [InlineData(LogLevel.Debug, LogLevel.Warning, true)]
    public void Exception_includes_a_stack_trace_only_for_errors_or_at_debug_level(
        LogLevel configured, LogLevel level, bool withStack)
    {
        CreateLogger(new LogConfiguration { Level = configured }).Log(level, CreateThrownException(), "failed");

        var line = _output.ToString();
        line.Should()
            .Contain(
                $"level={(level == LogLevel.Error ? "error" : "warn")} msg=failed logger=Prober err=\"InvalidOperationException: outer: "
                + "IOException: inner\"");
        line.Contains("stack=").Should().Be(withStack);
        line.TrimEnd('\n').Should().NotContain("\n");
    }

    [Fact]
    public void Json_format_has_the_same_keys_and_preserves_types()
    {
        CreateLogger(new LogConfiguration { Format = LogFormat.Json })
            .LogWarning(CreateThrownException(), "n {Count} {Ratio} {NotANumber}", 3, 0.5, double.NaN);

        using var line = JsonDocument.Parse(_output.ToString());
        line.RootElement.EnumerateObject().Select(property => $"{property.Name}={property.Value}").Should().Equal(
            "ts=2026-11-21T01:02:03.456Z", "level=warn", "msg=n 3 0.5 NaN", "logger=Prober", "count=3", "ratio=0.5", "not_a_number=NaN",
            "err=InvalidOperationException: outer: IOException: inner");
        line.RootElement.GetProperty("count").ValueKind.Should().Be(JsonValueKind.Number);
        _output.ToString().Should().EndWith("}\n");
    }

    [Fact]
    public void Entries_below_the_minimum_level_and_framework_info_are_filtered()
    {
        using var services = new ServiceCollection()
            .AddLogging(new LineLoggerProvider(_output, new LogConfiguration(), _time).AddTo)
            .BuildServiceProvider();
        var factory = services.GetRequiredService<ILoggerFactory>();

        factory.CreateLogger("EtcdProbeExporter.Probing.Prober").LogDebug("no");
        factory.CreateLogger("Microsoft.Hosting.Lifetime").LogInformation("no");
        factory.CreateLogger("Microsoft.Hosting.Lifetime").LogWarning("framework");
        factory.CreateLogger("EtcdProbeExporter.Probing.Prober").LogInformation("ours");

        _output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Should().HaveCount(2);
        _output.ToString().Should().Contain("framework").And.Contain("ours");
    }

    [Fact]
    public void Concurrent_entries_do_not_interleave()
    {
        using var provider = new LineLoggerProvider(_output, new LogConfiguration(), _time);
        var logger = provider.CreateLogger("x");

        Parallel.For(0, 1000, i => logger.LogInformation("{Number}", i));

        _output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Should().HaveCount(1000)
            .And.OnlyContain(line => line.StartsWith("ts=") && line.Contains(" number="));
    }

    [Fact]
    public void Logging_to_a_closed_writer_does_not_throw()
    {
        var logger = CreateLogger();
        _output.Dispose();

        logger.Invoking(target => target.LogInformation("lost")).Should().NotThrow();
    }

    private static InvalidOperationException CreateThrownException()
    {
        try
        {
            throw new InvalidOperationException("outer", new IOException("inner"));
        }
        catch (InvalidOperationException exception)
        {
            return exception;
        }
    }

    private ILogger CreateLogger(LogConfiguration? configuration = null)
    {
        using var provider = new LineLoggerProvider(_output, configuration ?? new LogConfiguration(), _time);
        return provider.CreateLogger("EtcdProbeExporter.Probing.Prober");
    }

    [Theory]
    [InlineData("logfmt")]
    [InlineData("json")]
    public void Long_values_are_truncated(string format)
    {
        KeyValuePair<string, object?>[] fields =
        [
            new("detail", new string('x', 60_000)), new("list", new List<string> { new('y', 700), new('z', 700) }), new("n", 5),
        ];

        var line = format == "json" ? LogLineFormatter.FormatJson("t", fields) : LogLineFormatter.FormatLogfmt("t", fields);

        line.Should().Contain("xxx…(59000 more)").And.Contain("zzz…(401 more)").And.Contain("5");
        line.Length.Should().BeLessThan(2100);
    }

    [Fact]
    public void Truncation_does_not_split_a_surrogate_pair() =>
        LogLineFormatter.FormatLogfmt("t", [new("k", new string('x', 999) + "\U0001F600" + new string('x', 10))]).Should()
            .EndWith("x…(12 more)\"");
}
