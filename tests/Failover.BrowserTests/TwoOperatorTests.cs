using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>What the second of two operators sees, from a pending policy to the promotion after a split.</summary>
public sealed class TwoOperatorTests(Chromium chromium)
{
    private const string Name = "dispatcher";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_dashboard_leads_through_an_override_a_pause_and_a_split()
    {
        chromium.Require();
        var configured = PromotionPolicy.AutomaticName;
        await using var members = new TestCluster(
            1, failover => failover.AddElection(Name, election => election.Promotion.Policy = configured), TolerantTimings.Apply);
        await members.StartAsync();
        await members.WaitForLeaderAsync(Name);
        configured = PromotionPolicy.OperatorApprovedName;
        await members.JoinAsync("web1");
        await members.JoinAsync("web2");
        await members.WaitForCandidatesAsync(Name);
        var operations = members["n1"].Host.Services.GetRequiredService<IFailoverOperations>();
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);
        var body = view.Page.Locator("body");

        await Expect(body).ToContainTextAsync("The configured change to operator-approved waits for n1 to run with the same settings.");
        await page.OpenDialogAsync("policy");
        await Expect(page.Dialog).ToContainTextAsync("until you run failover policy reset");
        await page.ChooseAsync("Policy", PromotionPolicy.OperatorApprovedName);
        await page.Dialog.GetByLabel("Required approvals").FillAsync("2");
        await page.ReasonAsync("an audit");
        await view.ScreenshotAsync("policy-pending");
        await page.SubmitAsync("Set policy", "operator-approved");
        await Expect(page.Election.Locator("td.policy")).ToHaveTextAsync("operator-approved override");
        await Expect(page.Election).ToContainTextAsync("failover policy reset dispatcher");

        await ExecuteAsync(new OperatorCommand.DrainMember("n1", By("alice")));
        await Expect(page.Request).ToBeVisibleAsync();
        await ExecuteAsync(new OperatorCommand.PauseElection(Name, null, By("alice")));
        await Expect(page.Request).ToContainTextAsync("Resume the election before you approve.");
        await Expect(view.Page.Locator("button[data-act=approve]")).ToHaveCountAsync(0);
        Assert.Equal("resume dispatcher", Election().NextStep);
        await view.ScreenshotAsync("request-paused");
        await ExecuteAsync(new OperatorCommand.ResumeElection(Name, By("alice")));

        var proposed = Election().Request!.Candidate!.Value.Member;
        var other = proposed == "web1" ? "web2" : "web1";
        await ApproveAsync("alice", other);
        await Expect(page.Election.Locator("button[data-act=approve]")).ToHaveTextAsync([$"Approve {other}", $"Approve {other}"]);
        Assert.Equal($"approve dispatcher --candidate {other}", Election().NextStep);
        await ApproveAsync("bob", proposed);
        await Expect(page.Request).ToContainTextAsync($"1 of 2 approvals for {other}");
        await Expect(page.Request).ToContainTextAsync($"1 of 2 approvals for {proposed}");
        await Expect(body).ToContainTextAsync("failover reject dispatcher --reason TEXT");
        await view.ScreenshotAsync("request-split");

        // After the rejection, the operators can agree on either candidate, including the rejected one.
        var split = Election().Request!;
        await ExecuteAsync(new OperatorCommand.Reject(Name, split.Number, split.Revision, By("bob")));
        await Eventually.TrueAsync(() => Election().Request?.Number > split.Number);
        await ApproveAsync("alice", proposed);
        await Expect(page.Request).ToContainTextAsync($"Promote {proposed} instead of the proposed {other}?");
        await page.OpenDialogAsync("approve");
        await Expect(page.Dialog.Locator("[name=force]")).Not.ToBeCheckedAsync();
        await page.SubmitAsync("Approve", $"{proposed} leads in term 2");
        view.AssertClean();

        ElectionStatus Election() => operations.FindElection(Name)!;

        Task ApproveAsync(string actor, string candidate)
        {
            var request = Election().Request!;
            return ExecuteAsync(new OperatorCommand.Approve(Name, request.Number, request.Revision, candidate, true, By(actor)));
        }

        async Task ExecuteAsync(OperatorCommand command)
        {
            var result = await operations.ExecuteAsync(command, Token);
            Assert.True(result.Done, result.Message);
        }
    }

    private static OperatorNote By(string actor) => new(actor, "ticket 4711", Guid.NewGuid().ToString("N"), "token");
}
