using Failover.BrowserTests.Support;
using Failover.Testing;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

public sealed class RegistrationTests(Chromium chromium)
{
    [Fact]
    public async Task A_rejected_registration_is_shown_until_its_member_stops()
    {
        chromium.Require();
        var election = "orders";
        await using var members = new TestCluster(1, failover => failover.AddElection(election), TolerantTimings.Apply);
        await members.StartAsync();
        await members.WaitForCandidatesAsync(election);
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(TestContext.Current.CancellationToken);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var warning = view.Page.GetByText("w1 is not a candidate of Orders: the cluster already has orders");

        election = "Orders";
        await members.JoinAsync("w1");
        await Expect(warning).ToBeVisibleAsync();

        await members.StopAsync("w1");
        await Expect(warning).ToBeHiddenAsync();
    }
}
