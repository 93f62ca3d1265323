using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Failover.Operations;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The timeline and the audit trail claim only what the log has recorded.</summary>
public sealed class HistoryWordingTests(Chromium chromium)
{
    private const string Name = "reports";

    [Fact]
    public async Task A_vacancy_whose_start_is_unknown_is_shown_as_a_lower_bound()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name]);
        await cluster.Members.CrashAsync("n1");
        await cluster.Members.StartAsync("n1");
        await cluster.Members.WaitForLeaderAsync(Name, afterTerm: 1);
        var page = await cluster.OpenAsync(chromium);

        await page.Row(Name).GetByText("Terms and candidates").ClickAsync();
        await Expect(page.Row(Name).Locator("details tbody tr").First).ToContainTextAsync("unknown");
        var lowerBound = new Regex(@"^No leader for at least \d");
        await Expect(page.Row(Name).Locator(".time-line .gap title")).ToHaveTextAsync(lowerBound);
        await Expect(page.Row(Name).Locator(".sparkline .gap title")).ToHaveTextAsync(lowerBound);
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_current_vacancy_whose_start_is_known_is_shown_with_its_duration()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name], "web2");
        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("n1", By("ann")));
        await cluster.Members.WaitForLeaderAsync(Name, afterTerm: 1);
        await cluster.Members.CrashAsync("web2");
        await Eventually.TrueAsync(() => cluster.Operations.FindElection(Name) is { Leader: null, DetectionMs: not null });
        var page = await cluster.OpenAsync(chromium);

        var known = new Regex(@"^No leader for (?!at least)");
        await Expect(page.Row(Name).Locator(".sparkline .gap title")).ToHaveTextAsync([known, known]);
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_resignation_ends_a_leadership_and_an_approval_labels_the_proposed_member()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover =>
            failover.AddElection(Name, election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName));
        await cluster.StartAsync([Name], "web2", "web3");
        var page = await cluster.OpenAsync(chromium);

        await cluster.ExecuteAsync(new OperatorCommand.ResignLeader(Name, By("ann", "it is slow")));
        await Expect(page.Request).ToBeVisibleAsync();
        await Expect(page.Audit("vacated")).ToContainTextAsync("leadership ended by an operator");
        Assert.StartsWith("leadership ended by an operator", cluster.Operations.FindElection(Name)!.WhyVacant, StringComparison.Ordinal);
        await cluster.View.CheckOnPhoneAsync("resigned", fullPage: true);

        var proposed = cluster.Operations.FindElection(Name)!.Request!.Candidate!.Value.Member;
        var approved = proposed == "web2" ? "web3" : "web2";
        await page.OpenDialogAsync("approve");
        await page.ChooseAsync("Candidate", approved);
        await page.SubmitAsync("Approve", $"{approved} leads in term 2");

        await Expect(page.Audit("request-approved")).ToContainTextAsync($"{Name} · {proposed} (proposed) ·");
        await Expect(page.Audit("promoted", "term 2")).ToContainTextAsync($"n1 → {approved}");
        await Expect(page.Row(Name).Locator(".time-line .gap title")).ToHaveTextAsync(new Regex(@"^No leader for \d"));
        await cluster.View.CheckOnPhoneAsync("approved", fullPage: true);
        cluster.View.AssertClean();
    }
}
