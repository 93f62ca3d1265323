using Failover.BrowserTests.Support;
using Failover.Operations;
using Microsoft.Playwright;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The keyboard focus stays near a control of the dashboard that disappears or is disabled.</summary>
public sealed class FocusTests(Chromium chromium)
{
    private const string Name = "reports";
    private const string Other = "billing";

    [Fact]
    public async Task The_focus_stays_in_an_election_whose_request_closes()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover
            .AddElection(Other)
            .AddElection(Name, options => options.Promotion.Policy = PromotionPolicy.OperatorApprovedName));
        await cluster.StartAsync([Name, Other], "w1", "w2", "w3");
        await cluster.ExecuteAsync(new OperatorCommand.ResignLeader(Name, By("ann")));
        var page = await cluster.OpenAsync(chromium);
        var (reject, focused) = (page.Request.Locator("[data-act=reject]"), page.Row(Name).Locator(".details :focus"));
        await page.Row(Name).Locator(".disclosure").PressAsync("Enter");
        await Expect(page.Request).ToContainTextAsync("Promote w");
        var first = cluster.Operations.FindElection(Name)!.Request!;

        await reject.PressAsync("Enter");
        await page.ReasonAsync("too slow");
        await page.Dialog.Locator("button[value=go]").PressAsync("Enter");

        await Expect(page.Request).ToContainTextAsync($"request {first.Number + 1}");
        await Expect(page.Dialog).ToBeHiddenAsync();
        await Expect(focused).ToHaveCountAsync(1);
        await cluster.View.CheckOnPhoneAsync("focus-after-reject");

        // This time the button disappears while its dialog is still open.
        await reject.PressAsync("Enter");
        await Expect(page.Dialog).ToBeVisibleAsync();
        var second = cluster.Operations.FindElection(Name)!.Request!;
        await cluster.ExecuteAsync(new OperatorCommand.Reject(Name, second.Number, second.Revision, By("ann")));
        await Expect(page.Request).ToContainTextAsync($"request {second.Number + 1}");
        await page.Page.Keyboard.PressAsync("Escape");

        await Expect(focused).ToHaveCountAsync(1);
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task The_focus_follows_a_member_whose_row_moves()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name], "w1", "w2", "w3");
        var page = await cluster.OpenAsync(chromium);

        await page.Member("w2").Locator("[data-act=drain]").PressAsync("Enter");
        await page.ReasonAsync("maintenance");
        await page.Dialog.Locator("button[value=go]").PressAsync("Enter");

        await Expect(page.Dialog).ToBeHiddenAsync();
        await Expect(page.Member("w2").Locator("[data-act=undrain]")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task After_a_click_the_focus_moves_to_no_other_command()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name], "w1", "w2", "w3");
        var page = await cluster.OpenAsync(chromium);

        await page.Member("w2").Locator("[data-act=drain]").ClickAsync();
        await page.ReasonAsync("maintenance");
        await page.Dialog.Locator("button[value=go]").ClickAsync();
        await Expect(page.Dialog).ToBeHiddenAsync();
        await Expect(page.Member("w2")).ToContainTextAsync("Drained");

        // Space would press a focused button instead of scrolling.
        await Expect(page.Page.Locator("button:focus")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task The_focus_stays_in_a_pager_that_reaches_its_end()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name], [.. Enumerable.Range(1, 10).Select(number => $"w{number}")]);
        for (var i = 0; i < 8; i++)
        {
            await cluster.ExecuteAsync(new OperatorCommand.SetPolicy(Name, PromotionPolicy.Automatic, By("ann")));
        }

        await cluster.OpenAsync(chromium);
        await Expect(Button("Older")).ToBeEnabledAsync();

        await Button("Last page of members").PressAsync("Enter");
        await Expect(Button("Previous page of members")).ToBeFocusedAsync();

        await cluster.View.Page.Keyboard.PressAsync("Enter");
        await Expect(Button("Next page of members")).ToBeFocusedAsync();

        await Button("Older").PressAsync("Enter");
        await Expect(Button("Newer")).ToBeFocusedAsync();

        ILocator Button(string name) => cluster.View.Role(AriaRole.Button, name);
    }

    [Fact]
    public async Task The_focus_stays_in_an_explanation_and_returns_from_a_toast()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name]);
        var page = await cluster.OpenAsync(chromium);
        var explain = cluster.View.Role(AriaRole.Button, "Explain");

        await explain.PressAsync("Enter");
        await Expect(page.Dialog).ToContainTextAsync("Reported by the coordinator");
        await Expect(page.Dialog.Locator("[data-close]")).ToBeFocusedAsync();
        await page.Page.Keyboard.PressAsync("Enter");
        await Expect(explain).ToBeFocusedAsync();

        // This toast stays until it is dismissed.
        await page.Page.EvaluateAsync("async () => (await import('./js/toasts.js')).toast('bad', 'A problem')");
        await cluster.View.Role(AriaRole.Button, "Dismiss").PressAsync("Enter");

        await Expect(explain).ToBeFocusedAsync();
    }
}
