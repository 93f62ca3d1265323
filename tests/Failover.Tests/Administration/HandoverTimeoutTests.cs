using Failover.Operations;

namespace Failover.Tests.Administration;

/// <summary>A handover that times out is blamed on the leader only if a coordinator could have recorded its release.</summary>
public sealed class HandoverTimeoutTests
{
    [Theory]
    [InlineData(false, "has not released work yet")]
    [InlineData(true, "1 of 3 members are reachable")]
    public async Task The_message_names_the_likely_cause(bool losesMajority, string cause)
    {
        await using var cluster = new SlowReleaseCluster();
        await cluster.StartAsync();
        var command = new OperatorCommand.HandOverLeadership(SlowReleaseCluster.Election, null, new OperatorNote("alice", "test", "key"));

        var pending = cluster.Operations.ExecuteAsync(command, TestContext.Current.CancellationToken);
        await cluster.WaitForHandoverAsync();
        if (losesMajority)
        {
            await cluster.LoseMajorityAsync();
        }

        cluster.ExpireCommands();
        var result = await pending.SoonAsync();

        Assert.Equal(OperatorOutcome.Unknown, result.Outcome);
        Assert.Equal(!losesMajority, result.Message.Contains("end the process", StringComparison.Ordinal));
        Assert.Contains(cause, result.Message, StringComparison.Ordinal);
    }
}
