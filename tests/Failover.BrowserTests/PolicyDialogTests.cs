using Failover.BrowserTests.Support;
using Failover.Operations;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The dashboard offers and shows only the settings that an election's policy uses.</summary>
public sealed class PolicyDialogTests(Chromium chromium)
{
    private const string Name = "reports";

    private static readonly string[] RequestFields = ["approvals", "requestTimeout", "onRequestTimeout"];
    private static readonly string[] ApprovalFields = [.. RequestFields, "approveFirstLeader", "approveReturn", "automaticHandover"];

    private static readonly PromotionPolicy WithEverySetting = new(PromotionPolicy.WithinLimitsName)
    {
        Approvals = 2,
        RequestTimeoutMs = 60_000,
        OnRequestTimeout = RequestTimeoutAction.Withdraw,
        ApproveFirstLeader = true,
        ApproveReturn = true,
        AutomaticHandover = true,
        MostPromotions = 3,
        WindowMs = 120_000,
        WithinLabel = "zone",
    };

    [Fact]
    public async Task Hidden_fields_keep_their_values_and_do_not_block_the_form()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name]);
        await cluster.ExecuteAsync(new OperatorCommand.SetPolicy(Name, WithEverySetting, By("ann")));
        var page = await cluster.OpenAsync(chromium);
        var approvals = page.Dialog.GetByLabel("Required approvals");

        await page.OpenDialogAsync("policy");
        await AssertFieldsAsync(page, [.. ApprovalFields, "mostPromotions", "window", "withinLabel"]);
        await cluster.View.CheckOnPhoneAsync("policy-within-limits");
        await approvals.FillAsync("9");
        await page.Dialog.Locator("[name=withinLabel]").FillAsync("not a label!");
        await page.ChooseAsync("Policy", PromotionPolicy.OperatorApprovedName);
        await AssertFieldsAsync(page, ApprovalFields);
        await Expect(approvals).ToHaveValueAsync("9");
        await page.ChooseAsync("Policy", PromotionPolicy.AutomaticName);
        await AssertFieldsAsync(page, []);
        await cluster.View.CheckOnPhoneAsync("policy-automatic");

        // A dry run enables the controls again.
        await page.ReasonAsync("no longer critical");
        await page.Dialog.Locator("button[value=try]").ClickAsync();
        await Expect(page.Response).ToContainTextAsync("Nothing was changed.");
        await page.SubmitAsync("Set policy", "automatic");

        await Expect(page.Row(Name)).ToContainTextAsync("Policy automatic: promotes the best candidate without approval.");
        Assert.Equal(WithEverySetting with { Name = PromotionPolicy.AutomaticName }, cluster.Operations.FindElection(Name)!.Policy);

        await page.OpenDialogAsync("policy");
        await page.ChooseAsync("Policy", PromotionPolicy.OperatorApprovedName);
        await page.Dialog.Locator("[name=automaticHandover]").UncheckAsync();
        await page.ReasonAsync("critical again");
        await page.SubmitAsync("Set policy", "operator-approved");
        await Expect(page.Row(Name)).ToContainTextAsync("approval (2 operators; after 60 s a request will be withdrawn).");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_custom_policy_uses_only_the_approvals_and_the_timeout()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name).AddPromotionPolicy<Careful>("careful"));
        await cluster.StartAsync([Name], "web2");
        await cluster.ExecuteAsync(new OperatorCommand.SetPolicy(Name, WithEverySetting with { Name = "careful" }, By("ann")));
        var page = await cluster.OpenAsync(chromium);

        await Expect(page.Row(Name)).ToContainTextAsync("a custom policy (2 operators; after 60 s a request will be withdrawn).");
        await page.OpenDialogAsync("policy");
        await AssertFieldsAsync(page, RequestFields);
        await page.Dialog.Locator("[data-close]").ClickAsync();

        await page.OpenDialogAsync("drain", "n1");
        await Expect(page.Dialog.Locator(".caution")).ToContainTextAsync("Its policy may require approval");
        cluster.View.AssertClean();
    }

    private static async Task AssertFieldsAsync(OperatorPage page, string[] settings)
    {
        var shown = await page.Dialog.Locator("[name]:visible").EvaluateAllAsync<string[]>("fields => fields.map(field => field.name)");
        Assert.Equal(["name", .. settings, "reason"], shown);
    }

    private sealed class Careful : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(PromotionVerdict.RequireApproval("it is careful"));
    }
}
