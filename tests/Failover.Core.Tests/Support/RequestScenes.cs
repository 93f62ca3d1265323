using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Support;

/// <summary>Setups with an open promotion request.</summary>
internal static class RequestScenes
{
    /// <summary>
    /// The leader a has crashed, and a promotion request is open. <paramref name="seen"/> is whether the other members have probed its
    /// address.
    /// </summary>
    public static CoordinatorHarness Crashed(PromotionPolicy policy, bool seen = true)
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(policy));
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: true);
        coordinator.CommitAll();
        if (seen)
        {
            coordinator.ReportProbes("a", Reachability.Refuses);
        }

        return coordinator;
    }

    /// <summary>Restarts a as a candidate.</summary>
    public static void RestartOldLeader(CoordinatorHarness coordinator)
    {
        coordinator.SendHello("a", 2);
        coordinator.CompleteProbe(refused: false, ProcessOf("a", 2));
        coordinator.CommitAll();
        coordinator.Receive("a", new SessionMessage.Registrations([new Registration("e", 0, PromotionPolicy.Automatic)]));
        coordinator.CommitAll();
        coordinator.RenewAll();
        coordinator.RenewAll();
        coordinator.CommitAll();
    }

    public static OperatorCommand.Approve Approve(string actor) => new("e", 1, 1, null, false, Operator(actor, $"{actor} approves"));

    public static Explanation Explain(CoordinatorHarness coordinator)
    {
        coordinator.Clear();
        coordinator.Receive("b", new SessionMessage.Query("q", "e", coordinator.Log.State.Index));
        return Assert.Single(coordinator.SentTo<SessionMessage.Explained>("b")).Explanation!;
    }
}
