using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>What the filters of the election table offer, and how they limit a command.</summary>
public sealed class FilterTests(Chromium chromium)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_commands_of_a_set_cover_only_the_partitions_that_the_filters_show()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1) { Partitions = 6 };
        await fleet.StartAsync();
        await fleet.WaitUntilAsync(status => Partitions(status).CountBy(one => one.Leader?.Member ?? "").All(led => led.Value == 2));
        string[] shown = [.. Partitions(fleet.Operations.Status).Where(one => one.Leader!.Member == "app-01").Select(one => one.Name)];
        await fleet.ExecuteAsync((election, by) =>
            new OperatorCommand.SetPolicy(election.Name, new PromotionPolicy(PromotionPolicy.OperatorApprovedName), by));
        await fleet.ExecuteAsync((election, by) => new OperatorCommand.ResignLeader(election.Name, by));
        await fleet.WaitUntilAsync(status => status.Elections.All(election => election.Request?.Candidate is not null));
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await view.Page.GetByLabel("Search elections").FillAsync("catalog.0");
        await Expect(page.Rows).ToHaveCountAsync(1);
        await view.Role(AriaRole.Button, "Commands for catalog").ClickAsync();
        await page.ChooseCommandAsync("approve", "Approve 1 request");

        await view.GoAsync(fleet.Address);
        await view.Page.GetByLabel("Filter by member").SelectOptionAsync("app-01");
        await Expect(page.Rows).ToHaveCountAsync(3);
        await view.Role(AriaRole.Button, "Commands for catalog").ClickAsync();
        await page.ChooseCommandAsync("approve", "Approve 2 requests");
        await page.SubmitBulkAsync("2 of 2 requests approved");

        await fleet.WaitUntilAsync(status =>
            status.Elections.All(election => election.Leader is not null == shown.Contains(election.Name)));
        view.AssertClean();

        static IEnumerable<ElectionStatus> Partitions(ClusterStatus status) => status.Elections.Where(one => one.Partition is not null);
    }

    [Fact]
    public async Task The_member_filter_offers_a_crashed_replica_with_a_generated_name()
    {
        chromium.Require();
        const string Replica = "shop-7-0a1b2c3d";
        const int Elections = 6;
        var crashes = new CrashWatch();
        Action<IFailoverBuilder> configure = crashes.AddTo;
        await using var members = new TestCluster(1, failover => configure(failover), TolerantTimings.Apply);
        await members.StartAsync();
        configure = AddElections;
        await members.JoinAsync(Replica);
        var operations = members["n1"].Host.Services.GetRequiredService<IFailoverOperations>();
        await Eventually.TrueAsync(() => operations.Status.Elections.Count(election => election.Leader is not null) == Elections);
        await members.JoinAsync("standby");
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);
        var filter = view.Page.GetByLabel("Filter by member");

        await crashes.CrashAsync(members, Replica);

        await Expect(page.Vacancies).ToContainTextAsync("6 elections await approval");
        await Expect(page.Member(Replica)).ToHaveCountAsync(0);
        await Expect(filter.Locator("option")).ToHaveTextAsync(["All members", Replica, "standby"]);
        await filter.SelectOptionAsync(Replica);
        await Expect(page.Selection).ToContainTextAsync("The filters select 6 elections");
        view.AssertClean();

        static void AddElections(IFailoverBuilder failover)
        {
            for (var number = 1; number <= Elections; number++)
            {
                failover.AddElection($"billing-{number}", election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName);
            }
        }
    }
}
