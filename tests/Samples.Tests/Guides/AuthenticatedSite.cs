using System.Net;
using Failover.Audit;
using Failover.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Samples.Tests.Guides;

/// <summary>Starts the <see cref="ExistingApplication"/> with an authentication recipe, and sends it an operator's requests.</summary>
internal static class AuthenticatedSite
{
    public const string PagePath = "docs/operations/authentication.md";
    public const string Status = "/failover/status";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static RecipeCluster CreateCluster(
        Func<WebApplicationBuilder, WebApplication> recipe, Action<WebApplicationBuilder>? prepare = null, bool hasBearerScheme = true)
    {
        return new(ExistingApplication.With(Build, hasBearerScheme));

        WebApplication Build(WebApplicationBuilder builder)
        {
            builder.Services.AddFailover().AddElection("orders");
            prepare?.Invoke(builder);
            var app = recipe(builder);
            app.MapFailover("/failover");
            return app;
        }
    }

    public static async Task<RecipeMember> StartAsync(RecipeCluster cluster)
    {
        var member = await cluster.StartVoterAsync();
        await member.Election.WaitForLeadershipAsync(Token).SoonAsync();
        return member;
    }

    public static HttpClient OpenBrowser(RecipeMember member, CookieContainer? cookies = null, string? bearer = null)
    {
        var browser = ApplicationBehavior.OpenBrowser(member.Application, cookies ?? new());
        browser.DefaultRequestHeaders.Authorization = bearer is null ? null : new("Bearer", bearer);
        return browser;
    }

    /// <summary>Pauses and resumes the election, and returns the audit record of the pause.</summary>
    public static async Task<AuditRecord> PauseAsync(RecipeMember member, HttpClient client)
    {
        var reason = $"reason {Guid.NewGuid()}";
        using var paused = await client.PostAsJsonAsync("/failover/elections/orders/pause", new { reason }, Token);
        Assert.True(paused.IsSuccessStatusCode, $"{paused.StatusCode}: {await paused.Content.ReadAsStringAsync(Token)}");
        using var resumed = await client.PostAsJsonAsync("/failover/elections/orders/resume", new { }, Token);
        resumed.EnsureSuccessStatusCode();
        return await FindRecordAsync(member, reason);
    }

    public static async Task<AuditRecord> FindRecordAsync(RecipeMember member, string reason)
    {
        await Eventually.TrueAsync(() => Find() is not null);
        return Find()!;

        AuditRecord? Find() => member.Get<IFailoverOperations>().ReadAudit(0, 100).FirstOrDefault(record => record.Reason == reason);
    }

    public static async Task<HttpStatusCode> GetAsync(HttpClient client, string path)
    {
        using var response = await client.GetAsync(path, Token);
        return response.StatusCode;
    }

    public static async Task<HttpStatusCode> PostAsync(HttpClient client, string path, Dictionary<string, string>? fields = null)
    {
        using var form = new FormUrlEncodedContent(fields ?? []);
        using var response = await client.PostAsync(path, form, Token);
        return response.StatusCode;
    }
}
