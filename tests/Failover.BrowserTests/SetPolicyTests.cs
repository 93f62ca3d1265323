using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The first screen of a cluster with a partition set and a group, after a deployment.</summary>
public sealed class SetPolicyTests(Chromium chromium)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sets_and_groups_show_their_policy_and_a_drained_member_that_stopped_is_no_problem()
    {
        chromium.Require();
        await using var members = new TestCluster(
            1,
            failover => failover.AddPartitionedLeaderService<Idle>("orders", 4).AddElection("billing").AddElectionGroup(
                "tenant", tenant => (tenant.Promotion.Policy, tenant.Promotion.Approvals) = (PromotionPolicy.OperatorApprovedName, 2)),
            TolerantTimings.Apply);
        await members.StartAsync();
        await members["n1"].Groups.SetAsync("tenant", ["acme", "globex"], Token);
        await members.WaitForGroupAsync("tenant");
        await members.WaitForPartitionsAsync("orders");
        var operations = members["n1"].Host.Services.GetRequiredService<IFailoverOperations>();
        foreach (var name in (string[])["web1", "web-1-0a1b2c3d"])
        {
            await members.JoinAsync(name);
            await Eventually.TrueAsync(() => operations.Status.Members.Any(member => member.Name == name));
            var drain = new OperatorCommand.DrainMember(name, new OperatorNote("alice", "a deployment", $"drain-{name}"));
            Assert.True((await operations.ExecuteAsync(drain, Token)).Done);
            await members.StopAsync(name);
        }

        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);

        await Expect(PolicyOf("orders")).ToHaveTextAsync("automatic");
        await Expect(PolicyOf("tenant~*")).ToHaveTextAsync("operator-approved");
        await Expect(PolicyOf("tenant~*")).ToHaveAttributeAsync("title", "operator-approved (2 operators)");
        await Expect(page.Total("members")).ToHaveTextAsync("Members up 1 Coordinator: n1");
        await Expect(page.Member("web1")).ToContainTextAsync("Stopped");
        await Expect(page.Member("web-1-0a1b2c3d")).ToHaveCountAsync(0);
        foreach (var width in (int[])[390, 960, 1280])
        {
            await view.ShowOnAsync(width, 800, ColorScheme.Light);
            await view.ScreenshotAsync($"set-policies-{width}");
            Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        }

        var change = new OperatorCommand.SetPolicy("tenant~acme", PromotionPolicy.Automatic, new OperatorNote("alice", "a trial", "key"));
        Assert.True((await operations.ExecuteAsync(change, Token)).Done);
        await Expect(PolicyOf("tenant~*")).ToHaveTextAsync("mixed");
        await Expect(view.Page.Locator("tbody.set .override")).ToHaveTextAsync("1 override");
        view.AssertNoFault();

        ILocator PolicyOf(string set) => view.Page.Locator($"tbody[data-key='set:{set}'] td.policy > span");
    }

    private sealed class Idle : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
