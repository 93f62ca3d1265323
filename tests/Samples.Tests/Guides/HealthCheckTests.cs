using System.Collections.Concurrent;
using System.Net;
using Failover;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The examples of the guide to health checks, in an application that already has an unfiltered health endpoint.</summary>
public sealed class HealthCheckTests
{
    private const string Guide = "docs/guides/health-checks.md";
    private const string FilterExample = "// On voters, add ";

    private static readonly string Filter = File.ReadAllText(Path.Combine(Repository.Root, Guide)).Split("```")
        .Single(block => block.Contains(FilterExample, StringComparison.Ordinal))["csharp".Length..];

    private static readonly DocsPage Page = new(Guide, edit: AddLinkedFilter);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/health/live")]
    [InlineData("AddFailoverVoterLinks")]
    public async Task The_checks_of_the_member_leave_the_existing_endpoint_healthy_on_a_standby(string example)
    {
        await using var cluster = CreateCluster(example, AddOrders);
        await cluster.StartAsync();

        await WaitForReadinessAsync(cluster.Leader, HealthStatus.Healthy);
        await WaitForReadinessAsync(cluster.Standby, HealthStatus.Healthy);
        await ExistingApplication.AssertUnchangedAsync(cluster.Leader, cluster.Standby);
    }

    [Fact]
    public async Task The_probes_need_no_login_and_only_readiness_depends_on_the_voters()
    {
        await using var cluster = CreateCluster("/health/live", services =>
        {
            AddOrders(services);
            services.AddAuthorizationBuilder().SetFallbackPolicy(new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build());
        });
        await cluster.StartAsync();
        Assert.Equal(HttpStatusCode.OK, await GetAsync(cluster.Standby, "/health/ready"));

        var replica = await StopVoterAsync(cluster);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetAsync(replica, "/health/ready"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(replica, "/health/live"));
    }

    [Fact]
    public async Task A_joined_replica_that_excludes_the_checks_keeps_serving_while_the_voters_are_down()
    {
        await using var cluster = CreateCluster(FilterExample, services => services.AddHealthChecks().AddFailover());
        await cluster.StartAsync();

        var replica = await StopVoterAsync(cluster);

        await ExistingApplication.AssertUnchangedAsync(replica);
    }

    [Theory]
    [InlineData(false, "cache failover-key-sources storefront warm-up")]
    [InlineData(true, "cache failover-key-sources failover-ready failover-voter-links storefront warm-up")]
    public async Task The_filter_keeps_the_checks_that_a_rollout_must_wait_for(bool isVoter, string expected)
    {
        ConcurrentQueue<string> ran = [];
        var page = isVoter ? new DocsPage(Guide, edit: AddVoterChecks) : Page;
        await using var cluster = new RecipeCluster(ExistingApplication.With(page.LoadApplication(FilterExample)), services =>
        {
            services.AddHealthChecks().AddFailover(ExistingApplication.Election).AddFailoverVoterLinks().AddFailoverKeySources()
                .AddCheck("cache", () => HealthCheckResult.Healthy(), ["ready"])
                .AddCheck("disk", () => HealthCheckResult.Healthy(), ["can-lead"])
                .AddCheck("warm-up", () => HealthCheckResult.Healthy(), ["can-lead", "ready"]);
            services.PostConfigure<HealthCheckServiceOptions>(options => RecordRuns(options, ran));
        });
        await cluster.StartAsync();

        await GetAsync(isVoter ? cluster.Leader : cluster.Standby, "/health");

        Assert.Equal(expected.Split(' '), ran.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_joined_replica_is_not_ready_until_it_has_warmed_up()
    {
        var status = HealthStatus.Unhealthy;
        await using var cluster = CreateCluster("AddCheck<DiskCheck>", services =>
            services.AddHealthChecks().AddFailover().AddCheck("warm-up", () => new HealthCheckResult(status), ["can-lead", "ready"]));
        await cluster.StartVoterAsync();
        var replica = await cluster.JoinAsync("b");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetAsync(replica, "/health"));

        status = HealthStatus.Healthy;

        Assert.Equal(HttpStatusCode.OK, await GetAsync(replica, "/health"));
    }

    [Fact]
    public async Task Only_the_leader_path_tells_the_leader_from_the_standby()
    {
        await using var cluster = CreateCluster("/health/leader", AddOrders);
        await cluster.StartAsync();
        await cluster.Leader.GetElection("orders").WaitForLeadershipAsync(Token).SoonAsync();

        Assert.Equal(HttpStatusCode.OK, await GetAsync(cluster.Leader, "/health/leader"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetAsync(cluster.Standby, "/health/leader"));
        await ExistingApplication.AssertUnchangedAsync(cluster.Leader, cluster.Standby);
    }

    [Theory]
    [InlineData("AddCheck<DiskCheck>", false)]
    [InlineData(FilterExample, false)]
    [InlineData("/health/leader", true)]
    public async Task A_filtered_endpoint_fails_until_the_keys_have_been_read(string example, bool needsElection)
    {
        var keys = new TaskCompletionSource<IReadOnlyCollection<string>>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = CreateCluster(example, services =>
        {
            services.AddSingleton(keys);
            services.AddFailover().AddElectionGroup("tenant").UseKeys<PendingKeys>("tenant", TimeSpan.FromSeconds(10));
            services.AddHealthChecks().AddFailoverKeySources();
            if (needsElection)
            {
                AddOrders(services);
            }
        });
        var member = await cluster.StartVoterAsync();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetAsync(member, "/health"));

        keys.SetResult(["acme"]);

        await Eventually.TrueAsync("the endpoint still fails", async () => await GetAsync(member, "/health") == HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_leader_whose_disk_is_full_gives_up_all_its_elections_and_keeps_serving()
    {
        await using var cluster = CreateCluster("AddCheck<DiskCheck>", services => services.Configure<FailoverOptions>(options =>
        {
            options.HealthCheckInterval = TimeSpan.FromMilliseconds(50);
            options.UnhealthyGracePeriod = TimeSpan.FromSeconds(2);
        }));
        await cluster.StartAsync();

        cluster.Leader.Application.Configuration["MinFreeBytes"] = $"{long.MaxValue}";

        await cluster.Standby.GetElection("orders").WaitForLeadershipAsync(Token).SoonAsync();
        await cluster.Standby.GetElection(ExistingApplication.Election).WaitForLeadershipAsync(Token).SoonAsync();
        await cluster.Leader.Log.WaitForAsync(1301);
        await ExistingApplication.AssertUnchangedAsync(cluster.Leader, cluster.Standby);
    }

    private static RecipeCluster CreateCluster(string example, Action<IServiceCollection>? prepare = null) =>
        new(ExistingApplication.With(Page.LoadApplication(example)), prepare);

    /// <summary>Copies the filter into the two examples that link to it, without the comment that identifies its own example.</summary>
    private static string AddLinkedFilter(string code)
    {
        const string DiskCheck = "public sealed class DiskCheck";
        var filter = Filter.Replace(FilterExample, "//", StringComparison.Ordinal);
        return code.Contains("/health/leader", StringComparison.Ordinal)
            ? code + filter
            : code.Replace(DiskCheck, $"var app = builder.Build();{filter}{DiskCheck}", StringComparison.Ordinal);
    }

    /// <summary>Follows the filter's comment.</summary>
    private static string AddVoterChecks(string code)
    {
        var names = Filter.Split(FilterExample)[1].Split('.')[0];
        return code.Replace("failoverChecks = [", $"failoverChecks = [{names}, ", StringComparison.Ordinal);
    }

    private static void RecordRuns(HealthCheckServiceOptions options, ConcurrentQueue<string> ran)
    {
        foreach (var check in options.Registrations)
        {
            var create = check.Factory;
            check.Factory = services =>
            {
                ran.Enqueue(check.Name);
                return create(services);
            };
        }
    }

    private static void AddOrders(IServiceCollection services) => services.AddFailover().AddElection("orders");

    /// <summary>Returns the joined replica, once it has lost its session.</summary>
    private static async Task<RecipeMember> StopVoterAsync(RecipeCluster cluster)
    {
        await cluster.HandOverAsync();
        await cluster.Standby.Application.StopAsync(Token);
        await cluster.ExpireLeaseAsync();
        await WaitForReadinessAsync(cluster.Leader, HealthStatus.Unhealthy);
        return cluster.Leader;
    }

    private static Task WaitForReadinessAsync(RecipeMember member, HealthStatus expected) =>
        Eventually.TrueAsync($"the readiness of {member.Name} is not {expected}", async () =>
        {
            var report = await member.Get<HealthCheckService>().CheckHealthAsync(check => check.Tags.Contains("ready"), Token);
            return report.Status == expected;
        });

    private static async Task<HttpStatusCode> GetAsync(RecipeMember member, string path)
    {
        using var client = member.Application.GetTestClient();
        using var response = await client.GetAsync(new Uri(path, UriKind.Relative), Token);
        return response.StatusCode;
    }

    private sealed class PendingKeys(TaskCompletionSource<IReadOnlyCollection<string>> keys) : IElectionKeySource
    {
        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            keys.Task.WaitAsync(cancellationToken);
    }
}
