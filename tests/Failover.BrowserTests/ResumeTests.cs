using Failover.BrowserTests.Support;
using Failover.Operations;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>A resume does not silently lift a pause that began after its dialog was opened.</summary>
public sealed class ResumeTests(Chromium chromium)
{
    private const string Name = "reports";
    private const string Restore = "a restore <b>from Monday</b>";

    [Fact]
    public async Task The_dialog_shows_the_pause_and_warns_of_a_newer_one()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name]);
        await cluster.ExecuteAsync(new OperatorCommand.PauseElection(Name, null, By("ann", "a release")));
        var page = await cluster.OpenAsync(chromium);

        await page.OpenDialogAsync("resume");
        await Expect(page.Dialog).ToContainTextAsync("Paused by ann until resumed: a release");
        await Expect(page.Warning).ToBeEmptyAsync();

        await cluster.ExecuteAsync(new OperatorCommand.ResumeElection(Name, By("bob")));
        await Expect(page.Warning).ToHaveTextAsync("The election is no longer paused.");

        await cluster.ExecuteAsync(new OperatorCommand.PauseElection(Name, null, By("bob", Restore)));
        await Expect(page.Warning).ToHaveTextAsync(
            $"Resuming now would lift a newer pause. The election was paused again by bob until resumed: {Restore}");
        await cluster.View.CheckOnPhoneAsync("resume");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_bulk_resume_lists_the_pauses_and_skips_a_newer_one()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection("mail").AddElection(Name));
        await cluster.StartAsync(["mail", Name]);
        await cluster.ExecuteAsync(new OperatorCommand.PauseElection("mail", null, By("ann", "a release")));
        await cluster.ExecuteAsync(new OperatorCommand.PauseElection(Name, null, By("ann", "a release")));
        var page = await cluster.OpenAsync(chromium);
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("resume", "Resume 2 elections");
        await Expect(page.Dialog.Locator("tbody tr").First).ToContainTextAsync("paused by ann until resumed: a release");

        await cluster.ExecuteAsync(new OperatorCommand.ResumeElection(Name, By("bob")));
        await cluster.ExecuteAsync(new OperatorCommand.PauseElection(Name, null, By("bob", Restore)));
        await Expect(page.Audit("paused")).ToHaveCountAsync(3);
        await page.SendAsync();

        await Expect(page.Response).ToContainTextAsync("1 of 2 elections resumed. 1 failed.");
        await Expect(page.Dialog.Locator(".result")).ToHaveTextAsync(["It has changed since it was listed.", "Resumed"]);
        Assert.Equal(Restore, cluster.Operations.FindElection(Name)!.Pause?.By.Reason);
        await cluster.View.CheckOnPhoneAsync("resume-bulk");
        cluster.View.AssertClean();
    }
}
