using System.Text.Json;
using EtcdProbeExporter.Campaign.Blind;

namespace EtcdProbeExporter.Tests.Campaign;

public sealed class AdviceTests
{
    [Fact]
    public void A_step_is_read_as_it_is_told()
    {
        var advice = Advice.Read("""
            {"clusters": [{"incident": {"sentence": "m1 is frozen"}, "first_step": {
              "verb": "restart", "what": "member", "endpoint": "127.0.0.1:2379", "member": "m1", "node": "127.0.0.1",
              "order": ["a:1", "b:2"], "text": "Restart member m1", "runbook": "EtcdEndpointDown", "cause": "frozen" }}]}
            """);

        advice.Sentence.Should().Be("m1 is frozen");
        advice.Step.Should().BeEquivalentTo(new Step("restart", "member", "127.0.0.1:2379")
        {
            Member = "m1",
            Order = ["a:1", "b:2"],
            Text = "Restart member m1",
            Cause = "frozen",
        });
        advice.Step!.ToString().Should().Be("restart member m1 (frozen)");
        advice.Step.IsIdle.Should().BeFalse();
    }

    [Theory]
    [InlineData("start", "member", "down", true, false)]
    [InlineData("start", "member", "unreachable", true, false)]
    [InlineData("restart", "member", "silent_alone", false, true)]
    [InlineData("restart", "member", "frozen", false, false)]
    [InlineData("start", "log_reader", "log_unread", false, false)]
    [InlineData("wait", "", "silent_alone", false, false)]
    public void Connectivity_fallback_follows_from_the_structured_fields(
        string verb, string what, string cause, bool ifRunning, bool ifResponding)
    {
        var step = new Step(verb, what, "a:1") { Cause = cause };

        (step.OpensWayIfItRuns, step.OpensWayIfItAnswers).Should().Be((ifRunning, ifResponding));
    }

    [Fact]
    public void Nothing_to_do_is_no_step_and_waiting_is_doing_nothing()
    {
        Advice.Read("""{"clusters": [{"incident": null, "first_step": null}]}""").Should().Be(new Advice("", null));

        var wait = Advice.Read("""{"clusters": [{"first_step": {"verb": "wait", "what": "", "endpoint": null, "member": ""}}]}""").Step!;
        wait.IsIdle.Should().BeTrue();
        wait.Endpoint.Should().BeNull();
    }

    [Fact]
    public void An_exporter_that_says_no_steps_is_told_from_one_that_has_none_to_say() =>
        FluentActions.Invoking(() => Advice.Read("""{"clusters": [{"incident": null}]}""")).Should().Throw<JsonException>();

    [Fact]
    public void Other_words_are_the_same_step_and_another_member_is_not()
    {
        var step = new Step("restart", "member", "a:1") { Text = "for 3 s" };

        (step with { Text = "for 4 s", Member = "m1" }).Deed.Should().Be(step.Deed);
        (step with { Endpoint = "b:1" }).Deed.Should().NotBe(step.Deed);
        (step with { Verb = "stop" }).Deed.Should().NotBe(step.Deed);
    }
}
