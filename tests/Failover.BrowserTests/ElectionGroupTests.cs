using System.Net;
using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

public sealed class ElectionGroupTests(Chromium chromium)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_group_is_one_row_whose_elections_can_be_probed_and_approved()
    {
        chromium.Require();
        await using var members = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant", tenant => tenant.Promotion.Policy = PromotionPolicy.OperatorApprovedName),
            TolerantTimings.Apply);
        await members.StartAsync();
        await members.JoinAsync("w1");
        await members["w1"].Groups.SetAsync("tenant", ["acme", "Ann@example.com", "東京"], Token);
        await members.WaitForLeaderAsync("tenant~acme");
        await members["n1"].Groups.JoinAsync("tenant", "acme", Token);
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        using var http = new HttpClient { BaseAddress = new Uri($"{app.Urls.Single()}/failover/elections/tenant~acme/") };
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);
        var group = view.Page.Locator("tbody.set");

        await Expect(group).ToContainTextAsync("tenant~* 3 elections");
        await Expect(page.Rows).ToHaveCountAsync(0);
        await group.Locator(".disclosure").ClickAsync();
        await Expect(page.Rows).ToHaveCountAsync(3);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await http.GetAsync("is-leader", Token)).StatusCode);

        await members["w1"].Groups.LeaveAsync("tenant", "acme", Token);
        await Expect(group).ToContainTextAsync("2 of 3 led");
        await view.ScreenshotAsync("election-group");
        await page.Row("tenant~acme").Locator("button[data-act='approve']").First.ClickAsync();
        await page.SubmitAsync("Approve", "leads in term 2");

        await Expect(group).ToContainTextAsync("3 of 3 led");
        await members.WaitForLeaderAsync("tenant~acme", afterTerm: 1);
        Assert.Equal(HttpStatusCode.OK, (await http.GetAsync("is-leader", Token)).StatusCode);
        view.AssertNoFault();
    }

    [Fact]
    public async Task A_group_shows_a_missing_candidate_and_how_many_elections_are_vacant()
    {
        const string Replica = "web-1-0a1b2c3d";
        chromium.Require();
        await using var members = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant", tenant => tenant.Promotion.Policy = PromotionPolicy.OperatorApprovedName),
            TolerantTimings.Apply);
        await members.StartAsync();
        await members.JoinAsync(Replica);
        await members[Replica].Groups.JoinAsync("tenant", "acme", Token);
        await members["n1"].Groups.JoinAsync("tenant", "globex", Token);
        await members.WaitForKeyAsync("tenant", "acme");
        await members.WaitForKeyAsync("tenant", "globex");
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);
        var badge = view.Page.Locator("tbody.set .state-badge");

        await members.StopAsync(Replica);
        await Expect(badge).ToHaveTextAsync("1 vacant");
        await Expect(page.Total("members")).ToHaveTextAsync("Members up 1 Coordinator: n1");
        await view.ScreenshotAsync("group-vacant");

        await members.JoinAsync("web2");
        await members["web2"].Groups.JoinAsync("tenant", "acme", Token);
        await Expect(badge).ToHaveTextAsync("Awaiting approval");

        await members.StopAsync("web2");
        await Expect(badge).ToHaveTextAsync("No candidate");
        await Expect(page.Total("requests")).ToContainTextAsync("1 without a candidate");
        await view.Page.Locator("tbody.set .disclosure").ClickAsync();
        await Expect(page.Row("tenant~acme").Locator(".summary .state-badge")).ToHaveTextAsync("No candidate");
        await Expect(page.Row("tenant~acme").Locator(".summary .action")).ToHaveTextAsync("Explain");
        await Expect(view.Page.Locator("button[data-name='awaiting-approval']")).ToHaveTextAsync("Awaiting a candidate 1");
        await view.ScreenshotAsync("group-no-candidate");
        view.AssertNoFault();
    }

    [Fact]
    public async Task Keys_are_shown_as_text_and_found_by_the_search()
    {
        chromium.Require();
        Dictionary<string, string> shown = new()
        {
            ["acme"] = "tenant~acme",
            ["cus_NffrFeUfNV2Hib"] = "tenant[\"cus_NffrFeUfNV2Hib\"]",
            ["01ARZ3NDEKTSV4RRFFQ69G5FAV"] = "tenant[\"01ARZ3NDEKTSV4RRFFQ69G5FAV\"]",
            ["6f9619ff-8b86-d011-b42d-00c04fc964ff"] = "tenant~6f9619ff-8b86-d011-b42d-00c04fc964ff",
            ["Acme, Inc."] = "tenant[\"Acme, Inc.\"]",
            ["*"] = "tenant[\"*\"]",
            ["<img src=x> 東京"] = "tenant[\"<img src=x> 東京\"]",
            ["a\n\u001b\u202e\u00a0\"$\\"] = "tenant[\"a\\u{0a}\\u{1b}\\u{202e}\\u{a0}\\u{22}\\u{24}\\\\\"]",
            ["."] = "tenant[#cdb4ee2aea69]",
        };
        await using var members = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant", tenant => tenant.Promotion.Policy = PromotionPolicy.OperatorApprovedName),
            TolerantTimings.Apply);
        await members.StartAsync();
        await members.JoinAsync("web1");
        await Task.WhenAll(shown.Keys.Select(key => members["web1"].Groups.JoinAsync("tenant", key, Token)));
        await Task.WhenAll(shown.Keys.Select(key => members.WaitForKeyAsync("tenant", key)));
        await members["n1"].Groups.SetAsync("tenant", shown.Keys, Token);
        await members["web1"].Groups.LeaveAsync("tenant", "cus_NffrFeUfNV2Hib", Token);
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);

        await view.Page.Locator("tbody.set .disclosure").ClickAsync();
        foreach (var (key, text) in shown)
        {
            await Expect(page.Row(new ElectionKey("tenant", key).Election).Locator(".disclosure")).ToHaveTextAsync(text);
        }

        foreach (var width in (int[])[390, 960, 1280])
        {
            await view.ShowOnAsync(width, 800, ColorScheme.Light);
            await view.ScreenshotAsync($"group-keys-{width}");
            Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        }

        foreach (var search in (string[])["Acme, Inc.", shown["Acme, Inc."]])
        {
            await view.Page.Locator("#election-filter").FillAsync(search);
            await Expect(page.Rows.Locator(".disclosure")).ToHaveTextAsync([shown["Acme, Inc."]]);
            await view.Page.Locator("#election-filter").FillAsync("tenant~acme, tenant~6f*");
            await Expect(page.Rows).ToHaveCountAsync(2);
        }

        // The placeholder suggests no pattern, because a pattern matches only stored names, and "cus_Nffr*" would find nothing.
        Assert.Equal("Name or key", await view.Page.Locator("#election-filter").GetAttributeAsync("placeholder"));
        await view.Page.Locator("#election-filter").FillAsync("cus_Nffr");
        await Expect(page.Rows).ToHaveCountAsync(1);
        await page.Rows.Locator(".disclosure").ClickAsync();
        await Expect(page.Rows).ToContainTextAsync("Name in commands: tenant~cus_5f_4effr_46e_55f_4e_562_48ib");
        await view.ShowOnAsync(390, 800, ColorScheme.Light);
        await view.ScreenshotAsync("group-key-details");
        await page.OpenDialogAsync("approve");
        await Expect(page.Dialog.Locator("h2")).ToHaveTextAsync("Approve a leader for tenant[\"cus_NffrFeUfNV2Hib\"]");
        await page.SubmitAsync("Approve", "leads in term 2");
        view.AssertNoFault();
    }
}
