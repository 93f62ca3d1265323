using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A policy's timeout is named in the reason, which travels in the log, so every release hashes the same text.</summary>
public sealed class RecordedTimeoutTests
{
    [Theory]
    [InlineData(150_000L, RequestTimeoutAction.Promote, false, "after 150 s a request will promote its candidate: nights")]
    [InlineData(300_000L, RequestTimeoutAction.Withdraw, true, "after 5 min a request will be withdrawn: nights")]
    [InlineData(null, RequestTimeoutAction.Promote, false, "nights")]
    public void The_recorded_reason_begins_with_the_timeout(long? timeout, RequestTimeoutAction action, bool handover, string reason)
    {
        var coordinator = Crashed(Approved());
        var policy = Approved() with { RequestTimeoutMs = timeout, OnRequestTimeout = action, AutomaticHandover = handover };

        Assert.True(coordinator.Execute(new OperatorCommand.SetPolicy("e", policy, Operator("ann", "set", "nights"))).Done);

        var record = coordinator.Log.State.Audit.Records.Last(record => record.Verb == "policy-set");
        var detail = $"from operator-approved to operator-approved (1 approval{(handover ? ", automatic handover" : "")})";
        Assert.Equal((reason, detail), (record.Reason, record.Detail));
    }
}
