using System.Text.Json;
using EtcdProbeExporter.FaultInjection.Remediation;

namespace EtcdProbeExporter.Tests.FaultInjection;

[Trait("Run", "all")]
public sealed class ReportedAdviceTests
{
    [Fact]
    public void Parse_reads_the_incident_summary_and_the_first_step()
    {
        var advice = ReportedAdvice.Parse("""
            {"clusters": [{"incident": {"sentence": "m1 is frozen"}, "first_step": {
              "verb": "restart", "what": "member", "endpoint": "127.0.0.1:2379", "member": "m1", "node": "127.0.0.1",
              "order": ["a:1", "b:2"], "text": "Restart member m1", "runbook": "EtcdEndpointDown", "cause": "frozen" }}]}
            """);

        advice.Summary.Should().Be("m1 is frozen");
        advice.Step.Should().BeEquivalentTo(new ReportedStep("restart", "member", "127.0.0.1:2379")
        {
            Member = "m1",
            Order = ["a:1", "b:2"],
            Text = "Restart member m1",
            Cause = "frozen",
        });
        advice.Step!.ToString().Should().Be("restart member m1 (frozen)");
        advice.Step.IsPassive.Should().BeFalse();
    }

    [Theory]
    [InlineData("start", "member", false, false)]
    [InlineData("look", "", false, true)]
    [InlineData("restart", "member", true, false)]
    [InlineData("stop", "member", true, false)]
    [InlineData("replace", "member", true, false)]
    [InlineData("wait", "", false, false)]
    public void Kind_of_step_follows_from_the_action_and_target(string action, string target, bool isDisruptive, bool isInvestigation)
    {
        var step = new ReportedStep(action, target, "a:1");

        (step.IsDisruptive, step.IsInvestigation).Should().Be((isDisruptive, isInvestigation));
    }

    [Fact]
    public void Null_first_step_parses_as_no_step_and_wait_is_passive()
    {
        ReportedAdvice.Parse("""{"clusters": [{"incident": null, "first_step": null}]}""").Should().Be(new ReportedAdvice("", null));

        var wait = ReportedAdvice.Parse("""{"clusters": [{"first_step": {"verb": "wait", "what": "", "endpoint": null, "member": ""}}]}""").Step!;
        wait.IsPassive.Should().BeTrue();
        wait.Endpoint.Should().BeNull();
    }

    [Fact]
    public void Parse_throws_when_the_first_step_field_is_missing() =>
        FluentActions.Invoking(() => ReportedAdvice.Parse("""{"clusters": [{"incident": null}]}""")).Should().Throw<JsonException>();

    [Fact]
    public void Step_key_ignores_the_text_but_depends_on_endpoint_and_action()
    {
        var step = new ReportedStep("restart", "member", "a:1") { Text = "for 3 s" };

        (step with { Text = "for 4 s", Member = "m1" }).Key.Should().Be(step.Key);
        (step with { Endpoint = "b:1" }).Key.Should().NotBe(step.Key);
        (step with { Action = "stop" }).Key.Should().NotBe(step.Key);
    }
}
