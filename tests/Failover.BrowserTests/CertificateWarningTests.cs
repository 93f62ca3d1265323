using Failover.BrowserTests.Support;
using Failover.Testing;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

public sealed class CertificateWarningTests(Chromium chromium)
{
    [Fact]
    public async Task The_members_expiring_certificate_is_shown_with_and_without_a_majority()
    {
        chromium.Require();
        var authority = new TestAuthority();
        await using var view = await chromium.OpenAsync();
        await using var members = new TestCluster(3, failover => failover.AddElection("billing"), options =>
        {
            TolerantTimings.Apply(options);
            var certificate = authority.Issue(TimeSpan.FromDays(3), options.Member!);
            options.Tls.UseCertificates(() => certificate, () => [authority.Root]);
        });
        await members.StartAsync("n1");
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(TestContext.Current.CancellationToken);
        var warning = view.Page.GetByText("The certificate of n1, or its CA, expires at");

        await view.Page.GotoAsync($"{app.Urls.Single()}/failover/");
        await Expect(warning).ToBeVisibleAsync();
        await members.StartAsync("n2");
        await members.StartAsync("n3");
        await members.WaitForLeaderAsync("billing");

        await Expect(view.Page.Locator("#connection-text")).ToContainTextAsync("Live from n1");
        await Expect(warning).ToBeVisibleAsync();
    }
}
