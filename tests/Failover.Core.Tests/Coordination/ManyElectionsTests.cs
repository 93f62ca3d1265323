using Failover.Coordination.Members;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>Thousands of elections are processed in batches, with the same result as in one step (docs/design/coordinator.md).</summary>
public sealed class ManyElectionsTests
{
    private const int Count = 2_400;

    private static readonly string[] Members = ["a", "b", "c"];
    private static readonly string[] Names = [.. Enumerable.Range(0, Count).Select(number => $"e{number:D4}")];

    [Fact]
    public void Registrations_take_several_entries_and_a_failed_one_loses_none()
    {
        var coordinator = CoordinatorHarness.Settled(Sessions());
        Announce(coordinator, _ => Registrations(PromotionPolicy.Automatic));
        coordinator.Commit();
        coordinator.Fail();
        coordinator.Coordinator.Tick(coordinator.At(50).Now);

        while (coordinator.Proposed().Any())
        {
            Assert.InRange(coordinator.Commit().OfType<Command.Register>().Sum(register => register.Enrolments.Length), 0, MemberReports.RegistrationsPerEntry);
        }

        Assert.All(Elections(coordinator), election => Assert.Equal(Members, election.Candidates.Keys));
        Assert.All(Members, member => Assert.Equal(Count / 3, Elections(coordinator).Count(election => election.Leader == Id(member))));
    }

    [Fact]
    public void A_preferred_member_is_awaited_while_its_registration_is_queued()
    {
        var coordinator = CoordinatorHarness.Settled(Sessions());
        Announce(coordinator, member => member == "b" ? Registrations(PromotionPolicy.Automatic, 9).Reverse() : Registrations(PromotionPolicy.Automatic));
        coordinator.Commit();

        // Longer than a new election waits for members that have not registered.
        coordinator.At(400).CommitAll();

        Assert.All(Elections(coordinator), election => Assert.Equal(Id("b"), election.Leader));
    }

    [Fact]
    public void No_promotion_uses_a_policy_that_queued_registrations_replace()
    {
        var coordinator = CoordinatorHarness.Settled(Registered());
        Announce(coordinator, _ => Registrations(Approved()));
        coordinator.Receive("a", new SessionMessage.Released(Names[0], 1, VacancyCause.Resigned, null, 10_000));
        coordinator.CommitAll();

        Assert.All(Elections(coordinator), election => Assert.Equal(Approved(), election.Policy));
        Assert.Null(Elections(coordinator)[0].Leader);
    }

    [Fact]
    public void A_policy_does_not_change_before_a_returning_member_has_announced_its_own()
    {
        var coordinator = CoordinatorHarness.Settled(Registered());
        Announce(coordinator, member => Registrations(member == "b" ? PromotionPolicy.Automatic : Approved()));
        coordinator.CommitAll();
        coordinator.Crash("b");
        coordinator.SendHello("b", incarnation: 2);
        coordinator.CompleteProbe(refused: false, ProcessOf("b", 2));
        coordinator.CommitAll();

        coordinator.Receive("b", new SessionMessage.Registrations([.. Registrations(PromotionPolicy.Automatic)]) { IsLast = true });
        coordinator.CommitAll();

        Assert.All(Elections(coordinator), election =>
            Assert.Equal((PromotionPolicy.Automatic, ProcessOf("b", 2)), (election.Policy, election.Candidates["b"].Process)));
    }

    [Fact]
    public void The_last_vacancy_is_filled_however_often_earlier_ones_are_rescanned()
    {
        var log = Registered().Apply([.. Names[..^1].Select(name => new Command.SetPause(name, By(name), null))]);
        var coordinator = CoordinatorHarness.Settled(log);
        var leader = Elections(coordinator)[^1].Leader!.Value.Member;
        coordinator.Receive(leader, new SessionMessage.Released(Names[^1], 1, VacancyCause.Resigned, null, 0));

        for (var round = 0; round <= Count / ElectionScan.MaxPerRound; round++)
        {
            // A report from a candidate makes every election due again.
            coordinator.Receive("b", new SessionMessage.Position(Names[0], round));
            coordinator.CommitAll();
            coordinator.Coordinator.Tick(coordinator.Now);
        }

        coordinator.CommitAll();
        Assert.Equal(2, Elections(coordinator)[^1].Term);
    }

    [Fact]
    public void An_interrupted_scan_continues_at_once()
    {
        var coordinator = CoordinatorHarness.Settled(Registered());
        coordinator.Renew("a", unfit: "its disk is slow");
        coordinator.CommitAll();
        Assert.Equal(ElectionScan.MaxPerRound, coordinator.SentTo<SessionMessage.Release>("a").Count());

        for (var round = 0; round < Count / ElectionScan.MaxPerRound; round++)
        {
            Assert.Equal(coordinator.Now, coordinator.Coordinator.WakeAt);
            coordinator.Coordinator.Tick(coordinator.Now);
        }

        Assert.Equal(Count, coordinator.SentTo<SessionMessage.Release>("a").Count());
        Assert.True(coordinator.Coordinator.WakeAt > coordinator.Now);
    }

    private static StateBuilder Sessions() => new StateBuilder().Apply([.. Members.Select(member => new Command.OpenSession(Session(member)))]);

    /// <summary>All members are candidates everywhere, and a leads everything.</summary>
    private static StateBuilder Registered() => Sessions()
        .Apply([.. Members.Select(member => new Command.Register(Id(member), [.. Registrations(PromotionPolicy.Automatic)]))])
        .Apply([.. Names.Select(name => new Command.Promote(name, 0, Id("a")))]);

    private static IEnumerable<Registration> Registrations(PromotionPolicy policy, int priority = 0) =>
        Names.Select(name => new Registration(name, priority, policy));

    private static void Announce(CoordinatorHarness coordinator, Func<string, IEnumerable<Registration>> registrationsOf)
    {
        foreach (var member in Members)
        {
            coordinator.Receive(member, new SessionMessage.Registrations([.. registrationsOf(member)]) { IsLast = true });
        }
    }

    private static ElectionState[] Elections(CoordinatorHarness coordinator) => [.. Names.Select(name => coordinator.Log.State.Elections[name])];
}
