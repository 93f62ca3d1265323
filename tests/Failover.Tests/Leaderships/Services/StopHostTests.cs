using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Services;

/// <summary>What the cluster records when a failed service stops its host.</summary>
[Collection<RunsAlone>]
public sealed class StopHostTests : IDisposable
{
    private const int MostPromotions = 2;
    private const string CustomPolicy = "custom";
    private const string Failure = "leader service ScriptedService failed: IOException: denied";

    private readonly int _exitCode = Environment.ExitCode;

    public void Dispose() => Environment.ExitCode = _exitCode;

    [Theory]
    [InlineData(PromotionPolicy.AutomaticName, VacancyCause.ServiceFailed, Failure)]
    [InlineData(PromotionPolicy.OperatorApprovedName, VacancyCause.ServiceFailed, Failure)]
    [InlineData(PromotionPolicy.WithinLimitsName, VacancyCause.ServiceFailed, Failure)]
    [InlineData(CustomPolicy, VacancyCause.HandedOver, "the member is stopping")]
    public async Task A_failure_ends_one_term_without_a_quarantine(string policy, VacancyCause cause, string reason)
    {
        var script = new ServiceScript { Body = (_, _) => throw new IOException("denied") };
        await using var cluster = CreateCluster(script, policy);
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await WaitForFailureAsync(cluster["a"]);
        await cluster.WaitForLeaderAsync("billing");

        await cluster.StopAsync("a");

        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.Status.Elections.All(election => election is { Term: > 0, Leader: null }));
        var orders = operations.FindElection("orders")!;
        Assert.Equal((1L, cause), (orders.Term, orders.Cause));
        Assert.Empty(orders.Quarantined);
        Assert.Contains(operations.ReadAudit(0, 100), record => record is { Election: "orders", Term: 1 } && record.Reason == reason);
        Assert.Equal(VacancyCause.HandedOver, operations.FindElection("billing")!.Cause);
    }

    [Fact]
    public async Task Under_approval_the_request_shows_the_error_and_proposes_the_failed_member_last()
    {
        var script = new ServiceScript { Body = (_, _) => throw new IOException("denied") };
        await using var cluster = CreateCluster(script, PromotionPolicy.OperatorApprovedName);
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await WaitForFailureAsync(cluster["a"]);
        await cluster.StopAsync("a");

        await cluster.JoinAsync("a");

        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.FindElection("orders")!.Request?.Candidate?.Member == "a");
        await cluster.JoinAsync("b");
        await Eventually.TrueAsync(() => operations.FindElection("orders")!.Request?.Candidate?.Member == "b");
        var orders = operations.FindElection("orders")!;
        Assert.Equal((1L, VacancyCause.ServiceFailed, 1), (orders.Term, orders.Request!.Evidence.Cause, orders.Request.ApprovalsNeeded));
        Assert.Contains("IOException: denied", orders.WhyVacant, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_crash_loop_within_limits_is_promoted_as_often_as_the_limit_allows_and_shows_as_failing()
    {
        var script = new ServiceScript { Body = (_, _) => throw new IOException("denied") };
        await using var cluster = CreateCluster(script, PromotionPolicy.WithinLimitsName);
        await cluster.StartAsync();
        for (var term = 1; term <= 1 + MostPromotions; term++)
        {
            await cluster.JoinAsync("a");
            await WaitForFailureAsync(cluster["a"]);
            await cluster.StopAsync("a");
        }

        await cluster.JoinAsync("a");

        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.FindElection("orders")!.Request is not null);
        var orders = operations.FindElection("orders")!;
        Assert.Equal(1 + MostPromotions, orders.Term);
        Assert.True(orders.ServiceKeepsFailing);
    }

    private static Task WaitForFailureAsync(TestMember member) =>
        member.Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.CancelledAsync();

    private static TestCluster CreateCluster(ServiceScript script, string policy) => new(
        1,
        failover =>
        {
            failover.Services.AddSingleton(script);
            failover.AddPromotionPolicy<AlwaysPromote>(CustomPolicy);
            failover.AddElection("billing").AddLeaderService<ScriptedService>("orders").AddElection("orders", election =>
            {
                election.ServiceFailureAction = ServiceFailureAction.StopHost;
                election.Promotion.Policy = policy;
                if (policy == PromotionPolicy.WithinLimitsName)
                {
                    election.Promotion.MostPromotions = MostPromotions;
                }
            });
        },
        options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member != "n1";

            // The priority would put a first, if it had not failed.
            options.Elections["orders"].Priority = options.Member == "a" ? 10 : 0;
        });

    private sealed class AlwaysPromote : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(PromotionVerdict.Promote());
    }
}
