using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>The other members log a graceful stop as information, not as a warning.</summary>
public sealed class GracefulStopTests
{
    private const string Election = "work";

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task No_member_logs_a_warning(bool isLeader, bool isCoordinator)
    {
        var logs = new LogRecorder();
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddLogging(logging => logging.AddProvider(logs));
                failover.AddElection(Election);
            },
            TolerantTimings.ApplyWithStableCoordinator);
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync(Election);
        var leader = await cluster.WaitForLeaderAsync(Election);
        if (leader.Coordinator == leader.Name)
        {
            // One role for each member.
            await leader.Election(Election).HandOverAsync(null, TestContext.Current.CancellationToken);
            leader = await cluster.WaitForLeaderAsync(Election, afterTerm: 1);
        }

        var stopped = cluster.Running.First(member => member.Name == leader.Name == isLeader && member.Name == leader.Coordinator == isCoordinator).Name;
        logs.Clear();

        await cluster.StopAsync(stopped);

        await cluster.WaitUntilAsync(
            () => cluster.Running.All(member => member.Coordinator is { } coordinator && coordinator != stopped && IsGoneFor(member)),
            () => $"{stopped} is not gone");
        // Event 4011 reports slow round trips, which a busy machine causes.
        Assert.DoesNotContain(logs.Warnings, line => !line.StartsWith("4011 ", StringComparison.Ordinal));

        bool IsGoneFor(TestMember member) =>
            member.Operations().Status is { HasSession: true } status
            && status.Members.Single(other => other.Name == stopped).Session is null;
    }
}
