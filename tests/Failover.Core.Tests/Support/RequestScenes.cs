using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Support;

/// <summary>Situations in which an operator is asked, for the tests of promotion requests.</summary>
internal static class RequestScenes
{
    /// <summary>The leader a has crashed, and an operator is asked who follows.</summary>
    /// <param name="policy">Under which the others are candidates.</param>
    /// <param name="seen">Whether the others have looked at its address.</param>
    public static CoordinatorHarness Crashed(PromotionPolicy policy, bool seen = true)
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(policy));
        coordinator.Lose("a");
        coordinator.Answer(refused: true);
        coordinator.CommitAll();
        if (seen)
        {
            coordinator.See("a", Reachability.Refuses);
        }

        return coordinator;
    }

    /// <summary>A new process of a is a candidate.</summary>
    public static void ComeBack(CoordinatorHarness coordinator)
    {
        coordinator.Greet("a", 2);
        coordinator.Answer(refused: false, ProcessOf("a", 2));
        coordinator.CommitAll();
        coordinator.Receive("a", new SessionMessage.Registrations([new Registration("e", 0, PromotionPolicy.Automatic)]));
        coordinator.CommitAll();
        coordinator.RenewAll();
        coordinator.RenewAll();
        coordinator.CommitAll();
    }

    public static OperatorCommand.Approve Approve(string actor) => new("e", 1, 1, null, false, Operator(actor, $"{actor} approves"));

    /// <summary>What an operator reads about the election.</summary>
    public static Explanation Explain(CoordinatorHarness coordinator)
    {
        coordinator.Clear();
        coordinator.Receive("b", new SessionMessage.Query("q", "e", coordinator.Log.State.Index));
        return Assert.Single(coordinator.SentTo<SessionMessage.Explained>("b")).Explanation!;
    }
}
