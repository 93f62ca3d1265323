using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>
/// A policy follows the settings once all members agree. Until then, each changed member logs which members it waits for.
/// </summary>
public sealed class ConfiguredPolicyTests
{
    private const int PolicyDiffers = 1511;

    [Fact]
    public async Task A_policy_changed_in_a_rolling_restart_applies_when_the_last_member_has_it()
    {
        using var log = new LogRecorder();
        var policy = PromotionPolicy.AutomaticName;
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.AddElection("ledger", election => election.Promotion.Policy = policy);
                failover.Services.AddLogging(logging => logging.AddProvider(log));
            },
            TolerantTimings.Apply);
        await cluster.StartAsync("n1");
        await cluster.StartAsync("n2");
        var leader = await cluster.WaitForLeaderAsync("ledger");
        Assert.Empty(log.Of(PolicyDiffers));

        policy = PromotionPolicy.OperatorApprovedName;
        await cluster.StartAsync("n3");
        await cluster.WaitUntilAsync(() => log.Of(PolicyDiffers).Any(), () => "n3 does not say that its policy differs");

        var message = Assert.Single(log.Of(PolicyDiffers));
        Assert.Contains("configured with the policy operator-approved, but the cluster uses automatic", message, StringComparison.Ordinal);
        Assert.Contains("Waiting for n1, n2", message, StringComparison.Ordinal);
        ElectionStatus Election() => cluster["n3"].Operations().Status.Elections.Single();
        Assert.Equal((PromotionPolicy.AutomaticName, 1), (Election().Policy.Name, Election().PolicyRevision));
        Assert.Equal((PromotionPolicy.OperatorApprovedName, "n1 n2"), (Election().ConfiguredPolicy?.Name, string.Join(' ', Election().ConfiguredOtherwise)));

        foreach (var member in new[] { "n1", "n2" })
        {
            await cluster.StopAsync(member);
            await cluster.StartAsync(member);
        }

        await cluster.WaitUntilAsync(() => Election().Policy.Name == policy, () => $"the policy is {Election().Policy.Name}");
        Assert.Empty(Election().ConfiguredOtherwise);
    }

    [Fact]
    public async Task A_non_voting_member_names_an_absent_voter_that_its_settings_do_not_list()
    {
        using var log = new LogRecorder();
        var policy = PromotionPolicy.AutomaticName;
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.AddElection("ledger", election => election.Promotion.Policy = policy);
                failover.Services.AddLogging(logging => logging.AddProvider(log));
            },
            options =>
            {
                TolerantTimings.Apply(options);
                for (var index = 0; index < options.Join.Count; index++)
                {
                    options.Join[index] = options.Join[index].Split('=')[1];
                }
            });
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync("ledger");
        await cluster.StopAsync("n3");
        await cluster.WaitUntilAsync(
            () => cluster["n1"].Operations().Status.Members.Any(member => member is { Name: "n3", Session: null }),
            () => "n3 still has a session");

        policy = PromotionPolicy.OperatorApprovedName;
        await cluster.JoinAsync("x");

        await cluster.WaitUntilAsync(() => log.Of(PolicyDiffers).Any(), () => "x has not logged that its policy differs");
        Assert.Contains("Waiting for n1, n2, n3", Assert.Single(log.Of(PolicyDiffers)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_voter_without_the_application_accepts_only_the_current_or_configured_custom_policy()
    {
        var hasApplication = false;
        await using var cluster = new TestCluster(
            1,
            failover =>
            {
                failover.AddElection("other");
                if (hasApplication)
                {
                    failover.AddPromotionPolicy<BestCandidate>("configured").AddPromotionPolicy<BestCandidate>("spare");
                    failover.AddElection("ledger", election => election.Promotion.Policy = "configured");
                }
            },
            TolerantTimings.Apply);
        await cluster.StartAsync();
        hasApplication = true;
        await cluster.JoinAsync("x");
        await WaitForPolicyAsync("configured");

        Assert.Equal(OperatorOutcome.Invalid, await SetAsync("n1", "ledger", "spare"));
        Assert.Equal(OperatorOutcome.Invalid, await SetAsync("n1", "other", "configured"));
        Assert.Equal(OperatorOutcome.Done, await SetAsync("x", "ledger", "spare"));
        await WaitForPolicyAsync("spare");

        Assert.Equal(OperatorOutcome.Done, await SetAsync("n1", "ledger", "spare"));
        Assert.Equal(OperatorOutcome.Done, await SetAsync("n1", "ledger", "configured"));
        await WaitForPolicyAsync("configured");

        Task WaitForPolicyAsync(string policy) => cluster.WaitUntilAsync(
            () => cluster["n1"].Operations().Status.Elections.Any(election => election.Policy.Name == policy),
            () => $"no election has the policy {policy}");

        async Task<OperatorOutcome> SetAsync(string member, string election, string policy)
        {
            var by = new OperatorNote("ann", "incident", Guid.NewGuid().ToString("N"));
            var command = new OperatorCommand.SetPolicy(election, new PromotionPolicy { Name = policy }, by);
            return (await cluster[member].Operations().ExecuteAsync(command, TestContext.Current.CancellationToken)).Outcome;
        }
    }

    private sealed class BestCandidate : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(PromotionVerdict.Promote());
    }
}
