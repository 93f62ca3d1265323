using Failover.BrowserTests.Support;
using Failover.Testing;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Adds, removes and replaces voters from the dashboard, and checks the audit trail.</summary>
public sealed class VoterTests(Chromium chromium)
{
    private const string Election = "orders";

    [Fact]
    public async Task Voters_are_changed_from_the_member_list()
    {
        chromium.Require();
        TestCluster members = null!;
        await using var all = members = new TestCluster(3, failover => failover.AddElection(Election), options => JoinOthers(members, options));
        await members.StartAsync();
        await members.StartAsync("n4");
        await members.WaitForCandidatesAsync(Election);
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(TestContext.Current.CancellationToken);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);

        await Expect(page.Member("n4")).ToContainTextAsync("Non-voting");
        await page.OpenDialogAsync("add-member", "n4");
        await page.ReasonAsync("a fourth machine");
        await page.DryRunAsync(
            "Would be done: the voters are n1, n2, n3, n4, and 1 of 4 may fail; " +
            "before the change, the voters are n1, n2, n3, and 1 of 3 may fail; " +
            $"n4 is recorded at {members.Network.AddressOf("n4")}.");
        await page.SubmitAsync("Add voter", "voters are n1, n2, n3, n4, and 1 of 4 may fail");
        await Expect(page.Member("n4")).Not.ToContainTextAsync("Non-voting");
        await Expect(page.Audit("members-changed").First).ToContainTextAsync("anonymous · a fourth machine; n4 became a voter");

        await page.OpenDialogAsync("remove-member", "n4");
        await page.ReasonAsync("three are enough");
        await page.SubmitAsync("Remove voter", "voters are n1, n2, n3, and 1 of 3 may fail");
        await Expect(page.Member("n4")).ToContainTextAsync("Non-voting");

        await members.CrashAsync("n3");
        await Expect(view.Page.Locator("body")).ToContainTextAsync("Voter n3 is down.");
        await page.OpenDialogAsync("add-member", "n4");
        await page.ReasonAsync("a fourth machine");
        await page.DryRunAsync(
            "Would be done: the voters are n1, n2, n3, n4; before the change, the voters are n1, n2, n3; " +
            $"n4 is recorded at {members.Network.AddressOf("n4")}. " +
            "Voter n3 is down. The new voter set tolerates no more failures: the next one would stop the cluster.");
        await view.Page.Keyboard.PressAsync("Escape");

        await page.OpenDialogAsync("remove-member", "n3");
        await page.ReasonAsync("disk failure");
        await page.DryRunAsync(
            "Would be done: the voters are n1, n2, and neither may fail; before the change, the voters are n1, n2, n3. " +
            "Voter n3 is down. The new voter set tolerates no failures: the next one would stop the cluster.");
        await view.Page.Keyboard.PressAsync("Escape");

        await page.OpenDialogAsync("move-member", "n3");
        await page.Dialog.GetByLabel("Address", new() { Exact = true }).FillAsync("n3.example:7101");
        await page.ReasonAsync("new network");
        await page.SubmitAsync("Move", "voters are n1, n2, n3. Voter n3 is down. No more voters may fail");
        await Expect(page.Member("n3")).ToContainTextAsync("n3.example:7101");

        await page.OpenDialogAsync("replace-member", "n3");
        await page.ChooseAsync("New voter", "n4");
        await page.ReasonAsync("disk failure");
        await page.DryRunAsync(
            "Would be done: the voters are n1, n2, n4; before the change, the voters are n1, n2, n3; " +
            $"n4 is recorded at {members.Network.AddressOf("n4")}. " +
            "Voter n3 is down. The new voter set tolerates 1 failure.");
        await view.CheckOnPhoneAsync("replace-dry-run");
        await page.SubmitAsync("Replace", "voters are n1, n2, n4, and 1 of 3 may fail");
        await Expect(page.Member("n3")).ToHaveCountAsync(0);
        await Expect(page.Audit("members-changed").First).ToContainTextAsync("n4 replaced voter n3");
        view.AssertClean();
    }

    private static void JoinOthers(TestCluster members, FailoverOptions options)
    {
        TolerantTimings.Apply(options);
        members.JoinUnlessVoter(options);
    }
}
