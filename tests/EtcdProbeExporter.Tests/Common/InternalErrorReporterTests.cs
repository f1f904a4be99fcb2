using EtcdProbeExporter.Common;
using EtcdProbeExporter.Logging;

namespace EtcdProbeExporter.Tests.Common;

public sealed class InternalErrorReporterTests : IDisposable
{
    private readonly ManualTimeProvider _time = new();
    private readonly StringWriter _log = new();
    private readonly LineLoggerProvider _provider;
    private readonly InternalErrorReporter _errors;

    public InternalErrorReporterTests()
    {
        _provider = new LineLoggerProvider(_log, new LogConfiguration(), _time);
        _errors = new InternalErrorReporter(_time, _provider.CreateLogger("EtcdProbeExporter"));
    }

    private string[] Lines => _log.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    [Fact]
    public void First_error_is_logged_with_its_stack_and_repeats_once_a_minute_with_a_count()
    {
        Report(ExporterComponent.Evaluation, "first");
        Lines.Should().ContainSingle().Which.Should()
            .Contain("level=error").And.Contain("where=round").And.Contain("stack=").And.Contain(nameof(CreateException));

        for (var second = 0; second < 59; second++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            Report(ExporterComponent.Evaluation, "again");
        }

        Lines.Should().HaveCount(1);
        _time.Advance(TimeSpan.FromSeconds(1));
        Report(ExporterComponent.Evaluation, "again");
        Lines.Should().HaveCount(2);
        Lines[1].Should().Contain("times=60").And.NotContain("stack=");
        _errors.GetCount(ExporterComponent.Evaluation).Should().Be(61);
        _errors.GetCount(ExporterComponent.Probe).Should().Be(0);
    }

    [Fact]
    public void Different_exception_or_component_is_logged_immediately()
    {
        Report(ExporterComponent.Evaluation, "a");
        Report(ExporterComponent.Probe, "a");
        _errors.Report(ExporterComponent.Evaluation, "a", new NotSupportedException("another"));

        Lines.Should().HaveCount(3);
    }

    [Fact]
    public void Number_of_tracked_errors_is_bounded()
    {
        for (var i = 0; i < 1000; i++)
        {
            _errors.Report(ExporterComponent.HttpRequest, "p",
                (Exception)Activator.CreateInstance(typeof(DistinctException<>).MakeGenericType(CreateDistinctType(i)))!);
        }

        Lines.Should().HaveCountLessThan(70);
        _errors.GetCount(ExporterComponent.HttpRequest).Should().Be(1000);
    }

    public void Dispose()
    {
        _provider.Dispose();
        _log.Dispose();
    }

    private static Type CreateDistinctType(int index)
    {
        Type[] digits =
        [
            typeof(int), typeof(long), typeof(short), typeof(byte), typeof(uint), typeof(ulong), typeof(char), typeof(bool), typeof(float),
            typeof(double),
        ];
        return typeof(ValueTuple<,,>).MakeGenericType(digits[index % 10], digits[index / 10 % 10], digits[index / 100 % 10]);
    }

    private void Report(ExporterComponent component, string description)
    {
        try
        {
            throw CreateException();
        }
        catch (InvalidOperationException e)
        {
            _errors.Report(component, description, e);
        }
    }

    private static InvalidOperationException CreateException() => new($"bug {nameof(CreateException)}");

    private sealed class DistinctException<T> : Exception;
}
