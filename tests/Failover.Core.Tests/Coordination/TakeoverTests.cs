using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A new coordinator does not examine idle elections, because it confirms no renewal while it does.</summary>
public sealed class TakeoverTests
{
    private static readonly string[] Members = ["a", "b", "c"];

    /// <summary>Allocated bytes stand for work here: unlike time, they do not depend on the machine's load.</summary>
    [Fact]
    public void The_work_of_a_takeover_does_not_grow_with_the_number_of_elections()
    {
        MeasureTakeover(keys: 100);
        var few = MeasureTakeover(keys: 100);
        var many = MeasureTakeover(keys: 10_000);

        Assert.InRange(many, 0, 2 * few);
    }

    [Fact]
    public void A_new_coordinator_fills_a_vacancy_that_it_applied_as_a_follower()
    {
        var coordinator = Follower(keys: 10);
        coordinator.Log.Apply(new Command.Vacate("tenant~3", 1, VacancyCause.Resigned, null, 0));
        coordinator.Coordinator.Applied(coordinator.Log.State, coordinator.Log.Events, coordinator.Now);

        TakeOver(coordinator);

        // Member a leads all other elections, which the new coordinator must have counted.
        Assert.Equal(Id("b"), coordinator.Log.State.Elections["tenant~3"].Leader);
    }

    private static long MeasureTakeover(int keys)
    {
        var coordinator = Follower(keys);
        var before = GC.GetAllocatedBytesForCurrentThread();
        TakeOver(coordinator);

        // The first new key needs the index of names, and names that differ in case are reported after one lease.
        coordinator.Receive("a", new SessionMessage.Registrations([new Registration("tenant~new", 0, PromotionPolicy.Automatic)]));
        coordinator.Until(2_500);
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.All(Members, member => Assert.NotEmpty(coordinator.SentTo<SessionMessage.Confirmed>(member)));
        Assert.NotNull(coordinator.Log.State.Elections["tenant~new"].Leader);
        return allocated;
    }

    /// <summary>Member c has applied a state in which all members are candidates for all keys, and a leads them.</summary>
    private static CoordinatorHarness Follower(int keys)
    {
        var joins = Enumerable.Range(0, keys).Select(key => new Registration($"tenant~{key}", 0, PromotionPolicy.Automatic)).ToArray();
        var log = new StateBuilder()
            .Apply([.. Members.Select(member => new Command.OpenSession(Session(member)))])
            .Apply(new Command.RaiseFormat(DataFormat.WithGroups))
            .Apply([.. Members.Select(member => new Command.Register(Id(member), [.. joins]))])
            .Apply([.. joins.Select(join => new Command.Promote(join.Election, 0, Id("a")))]);
        var coordinator = new CoordinatorHarness(log);
        coordinator.Coordinator.Applied(log.State, log.Events, coordinator.Now);
        return coordinator;
    }

    private static void TakeOver(CoordinatorHarness coordinator)
    {
        coordinator.Become();
        foreach (var member in Members)
        {
            coordinator.SendHello(member);
            coordinator.Receive(member, new SessionMessage.Registrations([]) { IsLast = true });
        }

        coordinator.RenewAll();
        coordinator.RenewAll();
        coordinator.CommitAll();
    }
}
