using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Support;

/// <summary>Setups and steps for tests in which a policy decides about several vacancies.</summary>
internal static class PolicyScenes
{
    /// <summary>The member a has crashed while it led all partitions of the sets. The standbys b and c lead nothing.</summary>
    public static CoordinatorHarness CrashedWithPartitions(PromotionPolicy policy, int partitions, params string[] sets)
    {
        var log = new StateBuilder();
        foreach (var member in "abc".Select(name => $"{name}"))
        {
            log.Apply(new Command.OpenSession(Session(member)));
            foreach (var set in sets)
            {
                log.Apply(new Command.RegisterPartitions(Id(member), new(new Registration(set, 0, policy), partitions)));
            }
        }

        log.Apply([.. log.State.Elections.Values.Select(first => new Command.Promote(first.Name, 0, Id("a"), first.PolicyRevision))]);
        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.Crash("a");
        return coordinator;
    }

    public static List<CoordinatorOutput.EvaluatePolicy> TakeCalls(CoordinatorHarness coordinator)
    {
        List<CoordinatorOutput.EvaluatePolicy> calls = [];
        while (coordinator.Take<CoordinatorOutput.EvaluatePolicy>() is { } call)
        {
            calls.Add(call);
        }

        return calls;
    }

    public static void Decide(CoordinatorHarness coordinator, CoordinatorOutput.EvaluatePolicy call, PromotionVerdict verdict)
    {
        coordinator.Coordinator.PolicyEvaluated(call.Id, verdict, coordinator.Now);
        coordinator.CommitAll();
    }

    /// <summary>Completes the only call that has started.</summary>
    public static void Decide(CoordinatorHarness coordinator, PromotionVerdict verdict) =>
        Decide(coordinator, Assert.Single(TakeCalls(coordinator)), verdict);
}
