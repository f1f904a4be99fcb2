using System.Text.Json;
using EtcdProbeExporter.FaultInjection.Degradation;

namespace EtcdProbeExporter.Tests.FaultInjection;

public sealed class ReportedAdviceTests
{
    [Fact]
    public void Parse_reads_the_headline_and_the_first_step() => ReportedAdvice.Parse("""
        {"clusters": [{"headline": "m1 is frozen", "first_step": {"verb": "look", "endpoint": "a:1", "text": "Check", "cause": "frozen"}}]}
        """).Should().Be(new ReportedAdvice("m1 is frozen", new ReportedStep("look", "frozen", "a:1", "Check")));

    [Fact]
    public void Null_first_step_parses_as_no_step() =>
        ReportedAdvice.Parse("""{"clusters": [{"headline": null, "first_step": null}]}""").Should().Be(new ReportedAdvice("", null));

    [Fact]
    public void Parse_throws_when_the_first_step_field_is_missing() =>
        FluentActions.Invoking(() => ReportedAdvice.Parse("""{"clusters": [{"incident": null}]}""")).Should().Throw<JsonException>();
}
