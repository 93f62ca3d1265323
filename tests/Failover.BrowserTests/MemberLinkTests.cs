using Failover.BrowserTests.Support;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The links to other members that a page offers after it has lost its own.</summary>
public sealed class MemberLinkTests(Chromium chromium)
{
    [Theory]
    [InlineData("http://n1.example", "http://n2.example", "http://n2.example/shop/failover/")]
    [InlineData("http://n1.example/shop", "http://n2.example/shop/", "http://n2.example/shop/failover/")]
    [InlineData("http://n1.example/shop", "http://n2.example/store", "http://n2.example/store/failover/")]
    [InlineData("http://n1.example", "http://n2.example/shop", "http://n2.example/shop/failover/")]
    [InlineData(null, "http://n2.example/shop", "http://n2.example/shop/failover/")]
    public async Task A_link_has_one_path_base(string? ownAddress, string otherAddress, string expected)
    {
        chromium.Require();
        await using var members = new TestCluster(2, failover => failover.AddElection("orders"), options =>
        {
            TolerantTimings.Apply(options);
            options.AdvertisedAddress = options.Member == "n1" ? ownAddress : otherAddress;
        });
        await members.StartAsync();
        await members.WaitForCandidatesAsync("orders");
        await using var app = Fleet.Serve(members["n1"]);
        app.UsePathBase("/shop");
        await app.StartAsync(TestContext.Current.CancellationToken);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync($"{app.Urls.Single()}/shop");

        await view.Page.RouteAsync("**/overview?*", route => route.AbortAsync());

        await Expect(view.Role(AriaRole.Link, "Go to n2")).ToHaveAttributeAsync("href", expected);
    }
}
