using System.Security.Claims;
using Failover.AspNetCore;
using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Tests the dashboard for a team that can view two of three elections and operate one.</summary>
public sealed class TeamTests(Chromium chromium)
{
    [Fact]
    public async Task Buttons_are_disabled_without_permission_to_operate()
    {
        chromium.Require();
        await using var members = new TestCluster(
            1, failover => failover.AddElection("orders").AddElection("payments").AddElection("wages"), TolerantTimings.Apply);
        await members.StartAsync();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddTransient(_ => members["n1"].Host.Services.GetRequiredService<IFailoverOperations>());
        builder.Services.AddTransient(_ => members["n1"].Host.Services.GetRequiredService<ILeaderElectionFactory>());
        builder.Services.AddAuthorizationBuilder()
            .AddPolicy(FailoverPolicies.View, policy => policy.RequireAuthenticatedUser().AddRequirements(new Named("sees")))
            .AddPolicy(FailoverPolicies.Operate, policy => policy.RequireAuthenticatedUser().AddRequirements(new Named("operates")));
        await using var app = builder.Build();
        app.Use((context, next) =>
        {
            context.User = new ClaimsPrincipal(new ClaimsIdentity(
                [new("name", "olga"), new("sees", "orders"), new("sees", "payments"), new("operates", "orders")], "test", "name", "role"));
            return next(context);
        });
        app.MapFailover();
        await app.StartAsync(TestContext.Current.CancellationToken);

        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());

        var page = new OperatorPage(view);
        await Expect(page.Rows).ToHaveCountAsync(2);
        await Expect(page.Total("elections")).ToContainTextAsync("2 of 2");
        await page.Row("orders").Locator(".disclosure").ClickAsync();
        await page.Row("payments").Locator(".disclosure").ClickAsync();
        await Expect(Button("pause", "payments")).ToBeDisabledAsync();
        await Expect(Button("pause", "orders")).ToBeEnabledAsync();
        await Expect(Button("explain", "payments")).ToBeEnabledAsync();
        await Expect(view.Page.Locator("button[data-act=drain]")).ToBeDisabledAsync();
        await Expect(view.Page.Locator("#audit-list")).ToContainTextAsync("payments");
        await view.Page.Locator("#audit-election").SelectOptionAsync("orders");
        await Expect(view.Page.Locator("#audit-list")).Not.ToContainTextAsync("payments");
        await Expect(view.Page.Locator("#audit-list")).ToContainTextAsync("orders");
        await Expect(view.Page.Locator("body")).Not.ToContainTextAsync("wages");
        Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        view.AssertClean();

        ILocator Button(string act, string election) =>
            view.Page.Locator($"article.facts button[data-act={act}][data-election={election}]");
    }

    /// <summary>Requires a claim of the given type whose value is the election's name.</summary>
    private sealed class Named(string claim) : AuthorizationHandler<Named, ElectionResource>, IAuthorizationRequirement
    {
        private readonly string _claim = claim;

        protected override Task HandleRequirementAsync(AuthorizationHandlerContext context, Named requirement, ElectionResource resource)
        {
            if (context.User.HasClaim(requirement._claim, resource.Name))
            {
                context.Succeed(requirement);
            }

            return Task.CompletedTask;
        }
    }
}
