using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Tests what only a browser shows of the status page and the runbooks.</summary>
[Collection(ExclusiveTests.Name)]
[Trait("Run", "quick")]
public sealed class StatusPageTests(SharedCluster shared) : IClassFixture<SharedCluster>
{
    private const string Warning = "document.getElementById('stale')";

    [BrowserFact]
    public async Task Refresh_shows_a_frozen_member_and_keeps_the_selection_and_the_focus()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "1s");
        await using var browser = await Browser.OpenAsync($"http://127.0.0.1:{exporter.Port}/");

        // The row of the last follower moves to the top once that member fails.
        var leader = await etcd.WaitForLeaderAsync();
        var frozen = etcd.Members.Last(member => member != leader);
        var memberId = $"[...document.querySelectorAll('.endpoints tbody')].find(row => row.textContent.includes('{frozen.Endpoint}'))"
            + "?.querySelector('.member dd')";
        await browser.WaitForAsync(memberId);
        var id = await browser.EvaluateAsync($"{memberId}.textContent");
        await browser.ClickAsync(memberId, clickCount: 2);
        await frozen.FreezeAsync();
        await browser.WaitForAsync("document.querySelector('.incident') && document.querySelector('rect.failed')");
        await browser.WaitForAsync($"document.body.innerText.includes('{frozen.Endpoint} ({frozen.Name}) is unresponsive')");

        (await browser.EvaluateAsync("document.title")).Should().StartWith("PROBLEM");
        (await browser.EvaluateAsync("document.querySelector('.endpoints tbody strong').textContent")).Should().Be(frozen.Name);
        (await browser.CopyAsync()).Should().Be(id);

        // A selection follows text that changes with every refresh.
        await browser.ClickAsync("document.querySelector('header .muted')", clickCount: 3);
        await WaitForRefreshAsync(browser);
        (await browser.EvaluateAsync("getSelection().toString().trim() === document.querySelector('header .muted').textContent"))
            .Should().Be("true");

        await browser.EvaluateAsync("document.querySelector('.incident > summary').focus()");
        await WaitForRefreshAsync(browser);
        await browser.PressEnterAsync();
        await WaitForRefreshAsync(browser);
        (await browser.EvaluateAsync("document.activeElement.matches('.incident:not([open]) > summary')")).Should().Be("true");
        await browser.PressTabAsync();
        (await browser.EvaluateAsync("document.activeElement.matches('footer a')")).Should().Be("true", "that is the next link");
        browser.Errors.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Stale_warning_stays_in_view_until_the_exporter_responds_again()
    {
        var etcd = await shared.GetAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await using var browser = await Browser.OpenAsync($"http://127.0.0.1:{exporter.Port}/");
        await browser.ClickAsync("document.querySelector('footer summary')");

        await exporter.StopAsync();
        await browser.WaitForAsync($"{Warning}?.textContent.includes('out of date')");
        await browser.EvaluateAsync("scrollTo(0, document.body.scrollHeight)");

        (await browser.EvaluateAsync("document.querySelector('header').getBoundingClientRect().bottom < 0")).Should().Be("true");
        (await browser.EvaluateAsync("document.elementFromPoint(innerWidth / 2, 5).id")).Should().Be("stale");
        (await browser.EvaluateAsync("document.title")).Should().StartWith("OUT OF DATE");

        await using var restarted = await ExporterProcess.StartAsync(["--endpoints", etcd.Endpoints], listenPort: exporter.Port);
        await browser.WaitForAsync($"{Warning}.offsetHeight === 0 && !document.title.includes('OUT OF DATE')");
        browser.Errors.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Runbook_opens_below_the_diagnosis_and_its_block_is_copied_in_every_state_of_the_page()
    {
        const string Block = "[...document.querySelectorAll('.commands')].find(block => block.textContent.includes('endpoint status'))";
        const string Gap = "document.querySelector(':target').getBoundingClientRect().top"
            + " - document.querySelector('.current').getBoundingClientRect().bottom";
        var etcd = await shared.GetAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await using var browser = await Browser.OpenAsync($"http://127.0.0.1:{exporter.Port}/runbooks/MemberWillNotStart#find-the-cause");

        await browser.WaitForAsync("scrollY > 0");
        (await browser.EvaluateAsync("document.elementFromPoint(innerWidth / 2, 5).textContent")).Should().Contain("Diagnosis at ");
        (await browser.EvaluateAsync($"{Gap} >= 0 && {Gap} < 20")).Should().Be("true", "the section begins right below the diagnosis");

        await browser.NavigateAsync($"http://127.0.0.1:{exporter.Port}/runbooks/EtcdQuorumLost");
        await browser.WaitForAsync("document.title.startsWith('EtcdQuorumLost') && document.readyState === 'complete'");
        await browser.EvaluateAsync("void (window.clipboard = navigator.clipboard)");
        await AssertBlockIsCopiedAsync();

        await browser.EvaluateAsync("getSelection().selectAllChildren(document.querySelector('h1'))");
        await AssertBlockIsCopiedAsync();
        (await browser.EvaluateAsync("getSelection().isCollapsed")).Should().Be("false", "text was selected during the click");

        // Browsers hide the API on plain HTTP, except on loopback.
        await browser.EvaluateAsync("void Object.defineProperty(navigator, 'clipboard', { value: undefined })");
        await AssertBlockIsCopiedAsync();
        browser.Errors.Should().BeEmpty();

        async Task AssertBlockIsCopiedAsync()
        {
            await browser.EvaluateAsync("clipboard.writeText('nothing')");
            await browser.ClickAsync($"{Block}.querySelector('button')");
            var copied = await Condition.EventuallyAsync(
                () => browser.EvaluateAsync("clipboard.readText()"), text => text != "nothing", Condition.Deadline, "text is copied");
            copied.Should().MatchRegex($"(?m)^export ETCDCTL_ENDPOINTS=.*{etcd.Members[0].Endpoint}$")
                .And.EndWith("\netcdctl endpoint status -w table\n");
        }
    }

    private static async Task WaitForRefreshAsync(Browser browser)
    {
        const string Header = "document.querySelector('header .muted').textContent";
        await browser.WaitForAsync($"{Header} !== '{await browser.EvaluateAsync(Header)}'");
    }
}
