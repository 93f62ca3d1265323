using System.Collections.Concurrent;
using System.Net;
using Failover;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The examples of <c>docs/guides/election-groups.md</c>, in an existing application.</summary>
public sealed class GroupRecipeTests
{
    private const string TestStore =
        """
        public sealed class TestStore : ITenantStore
        {
            public Task<List<string>> ListAsync(CancellationToken cancellationToken) => Task.FromResult<List<string>>(["acme"]);
        }
        """;

    private const string OtherElections = """builder.Services.AddFailover().AddElectionGroup("control").AddElection("orders");""";

    private static readonly DocsPage Page = new("docs/guides/election-groups.md", edit: Complete);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_import_begins_with_the_term_and_retries_an_error_response()
    {
        await using var cluster = CreateCluster("class ImportWorker");
        var member = await cluster.StartVoterAsync();
        var requests = member.Get<FlakyImports>().Requests;

        await Eventually.TrueAsync(() => requests.Count >= 2);

        Assert.All(requests, body => Assert.Equal("""{"key":"acme","term":1}""", body));
        await member.Log.WaitForAsync(1453);
        Assert.Empty(cluster.Errors);
        await WaitForKeysAsync(member);
        await ExistingApplication.AssertUnchangedAsync(member);
    }

    [Fact]
    public async Task The_client_of_the_import_has_a_short_timeout()
    {
        await using var cluster = CreateCluster("class ImportWorker");
        var member = await cluster.StartVoterAsync();

        using var client = member.Get<IHttpClientFactory>().CreateClient("ImportWorker");

        Assert.Equal(TimeSpan.FromSeconds(10), client.Timeout);
    }

    [Fact]
    public async Task The_health_endpoint_is_unchanged_while_the_voters_are_down()
    {
        using ReservedPort b = new(), c = new();
        await using var cluster = CreateCluster("class ImportWorker", builder =>
        {
            builder.Configuration["Failover:Members:b"] = $"127.0.0.1:{b.Number}";
            builder.Configuration["Failover:Members:c"] = $"127.0.0.1:{c.Number}";
        });
        var member = await cluster.StartVoterAsync();

        await WaitForKeysAsync(member);
        await ExistingApplication.AssertUnchangedAsync(member);
    }

    [Theory]
    [InlineData("KeysDifferByMember")]
    [InlineData("operator-approved")]
    public async Task The_settings_of_a_group_leave_the_application_unchanged(string example)
    {
        await using var cluster = CreateCluster(example);

        await ExistingApplication.AssertUnchangedAsync(await cluster.StartVoterAsync());
    }

    [Fact]
    public async Task The_leader_of_a_joined_key_runs_its_work_and_its_endpoint()
    {
        await using var cluster = CreateCluster(
            "routeParameter", builder => builder.Services.AddFailover().AddElectionGroup("tenant").AddElectionGroup("index"));
        var member = await cluster.StartVoterAsync();
        var groups = member.Get<IElectionGroups>();
        await (await groups.JoinAsync("tenant", "acme", Token)).WaitForLeadershipAsync(Token).SoonAsync();
        using var client = member.Application.GetTestClient();
        dynamic reindexer = Activator.CreateInstance(Page.Load("Reindexer"), groups)!;
        string? reindexed = null;
        Func<Leadership, Task> reindex = leadership => Task.FromResult(reindexed = leadership.Key!.Key);

        using var response = await client.PostAsync("/tenants/acme/import", null, Token);
        await ((Task)reindexer.RunAsync("books", reindex, Token)).SoonAsync();

        Assert.Equal((HttpStatusCode.Accepted, "books"), (response.StatusCode, reindexed));
        Assert.Empty(groups.GetJoined("index"));
        await ExistingApplication.AssertUnchangedAsync(member);
    }

    [Fact]
    public async Task Balancing_does_not_interrupt_a_rebuild_while_another_replica_waits()
    {
        await using var cluster = CreateCluster("class Reindexer", builder => builder.Services.PostConfigure<FailoverOptions>(
            options => options.Elections["index"].BalanceDelay = options.Elections["control"].BalanceDelay = TimeSpan.Zero));
        await cluster.StartAsync();
        var rebuilds = await LeadBeforeStandbyJoinsAsync(cluster, "index");

        // A move in the group that became uneven later shows that the balancer has run.
        var controls = await LeadBeforeStandbyJoinsAsync(cluster, "control");
        await Eventually.TrueAsync(() => controls.Any(leadership => !leadership.IsHeld));

        Assert.All(rebuilds, leadership => Assert.False(leadership.Token.IsCancellationRequested));
    }

    private static async Task<List<Leadership>> LeadBeforeStandbyJoinsAsync(RecipeCluster cluster, string group)
    {
        string[] keys = ["books", "films"];
        List<Leadership> leaderships = [];
        foreach (var key in keys)
        {
            var candidacy = await cluster.Leader.Get<IElectionGroups>().JoinAsync(group, key, Token);
            leaderships.Add(await candidacy.WaitForLeadershipAsync(Token).SoonAsync());
        }

        await cluster.Standby.Get<IElectionGroups>().SetAsync(group, keys, Token);
        return leaderships;
    }

    /// <summary>Adds what the page leaves to the reader.</summary>
    private static string Complete(string code)
    {
        if (code.Contains("interface ITenantStore", StringComparison.Ordinal))
        {
            return code + TestStore;
        }

        return code.Replace("public sealed class Reindexer", $"{OtherElections}public sealed class Reindexer", StringComparison.Ordinal);
    }

    private static Task WaitForKeysAsync(RecipeMember member) =>
        Eventually.TrueAsync(() => member.Get<IElectionGroups>().GetUnreadGroups().Count == 0);

    private static RecipeCluster CreateCluster(string example, Action<WebApplicationBuilder>? prepare = null)
    {
        var recipe = Page.LoadApplication(example);
        return new RecipeCluster(ExistingApplication.With(builder =>
        {
            builder.Services.AddScoped(recipe.Method.Module.GetType("ITenantStore")!, recipe.Method.Module.GetType("TestStore")!);
            builder.Configuration["ImportUrl"] = "http://imports.example";
            builder.Services.AddSingleton<FlakyImports>().AddHttpClient("ImportWorker").ConfigurePrimaryHttpMessageHandler<FlakyImports>();
            prepare?.Invoke(builder);
            return recipe(builder);
        }));
    }

    /// <summary>Fails the first request.</summary>
    private sealed class FlakyImports : HttpMessageHandler
    {
        public ConcurrentQueue<string> Requests { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Requests.Enqueue(await request.Content!.ReadAsStringAsync(cancellationToken));
            return new HttpResponseMessage(Requests.Count == 1 ? HttpStatusCode.InternalServerError : HttpStatusCode.OK);
        }
    }
}
