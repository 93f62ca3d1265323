using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using static Failover.Tests.Driver.ReporterHarness;

namespace Failover.Tests.Driver;

/// <summary>What a member logs about new leaders and vacancies, and when.</summary>
public sealed class LeaderChangeReporterTests : IDisposable
{
    private readonly ReporterHarness _member = new();

    public void Dispose() => _member.Dispose();

    [Theory]
    [InlineData(true, VacancyCause.LeaseExpired, 2_040, "Warning 2200", "(LeaseExpired), and there was no leader for 2140 ms.")]
    [InlineData(false, VacancyCause.LeaseExpired, null, "Warning 1002", "(LeaseExpired).")]
    [InlineData(false, VacancyCause.Resigned, null, "Information 1002", "(Resigned: tired), and there was no leader for 100 ms.")]
    public void A_failover_of_the_only_election_is_one_event_without_delay(
        bool isCoordinator, VacancyCause cause, int? detectionMs, string start, string end)
    {
        _member.IsCoordinator = isCoordinator;
        _member.Start(1);

        _member.Apply(_member.Elections(0, 1).Select(election => Vacated(election, cause, detectionMs, "tired")));
        Assert.Empty(_member.Take(afterMs: 900));
        _member.Apply(_member.Elections(0, 1).Select(election => Promoted(election, "n3")));

        Assert.Equal([$"{start} Election e0: n3 leads in term 2. The previous leader was n2 {end}"], _member.Take());
        Assert.Empty(_member.Take(afterMs: 60_000));
    }

    [Theory]
    [InlineData(1, VacancyCause.HandedOver, "Information 1002 Election e0: n3 leads in term 2.")]
    [InlineData(1, VacancyCause.Goodbye, "Information 1002 Election e0: n3 leads in term 2.")]
    [InlineData(400, VacancyCause.HandedOver, "Information 1020 400 elections have a new leader: n3.")]
    [InlineData(400, VacancyCause.LeaseExpired, "Warning 1020 400 elections have a new leader: n3.")]
    public void A_time_without_a_leader_that_was_not_measured_is_not_logged(int count, VacancyCause cause, string start)
    {
        _member.Start(count);

        _member.Apply(_member.Elections(0, count).Select(election => Promoted(Vacated(election, cause), "n3", vacantMs: 0)));

        Assert.Equal([$"{start} The previous leader was n2 ({cause})."], _member.Take(afterMs: 250));
    }

    [Fact]
    public void Approvals_of_400_requests_in_several_commands_are_one_event()
    {
        var request = new PromotionRequest
        {
            Number = 1,
            Revision = 1,
            Election = "e0",
            Term = 1,
            Why = "it needs approval",
            Evidence = new() { Cause = default, LeaseHasRunOut = true, Candidates = [], Connected = 2, Quorum = 2, Members = 2 },
            EvidenceDigest = "",
            ApprovalsNeeded = 1,
            OpenedAt = default,
            RevisedAt = default,
        };
        _member.Start(400);
        _member.Apply(_member.Elections(0, 400).Select(election => Vacated(election, VacancyCause.Goodbye) with { Request = request }));
        Assert.Single(_member.Take(afterMs: 250));

        for (var command = 0; command < 4; command++)
        {
            _member.Apply(_member.Elections(command * 100, 100).Select(election => Promoted(election, "n3") with { Request = null }));
            Assert.Empty(_member.Take(afterMs: 900));
        }

        Assert.StartsWith("Information 1020 400 elections ", Assert.Single(_member.Take(afterMs: 100)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_failover_of_400_elections_in_several_slow_entries_is_one_event()
    {
        _member.Start(400);

        _member.Apply(_member.Elections(0, 400).Select(election => Vacated(election, VacancyCause.CrashConfirmed, 5)));
        for (var entry = 0; entry < 4; entry++)
        {
            Assert.Empty(_member.Take(afterMs: 900));
            _member.Apply(_member.Elections(entry * 100, 100).Select(election => Promoted(election, entry == 0 ? "n1" : "n3")));
        }

        Assert.Equal(
            "Warning 1020 400 elections have a new leader: n1 for 100, n3 for 300. The previous leader was n2 (CrashConfirmed), and " +
            "there was no leader for up to 105 ms.",
            Assert.Single(_member.Take(afterMs: 250)));
    }

    [Theory]
    [InlineData(false, 1, "Warning 1003 Election e0: there is no leader after term 1. The last leader was n2 (CrashConfirmed).")]
    [InlineData(true, 1, "Warning 2201 Election e0: there is no leader after term 1. The last leader was n2 (CrashConfirmed).")]
    [InlineData(false, 400, "Warning 1006 400 elections have no leader. The last leader was n2 (CrashConfirmed).")]
    [InlineData(true, 400, "Warning 2205 400 elections have no leader. The last leader was n2 (CrashConfirmed).")]
    public void A_vacancy_that_lasts_a_second_is_logged(bool isCoordinator, int count, string expected)
    {
        _member.IsCoordinator = isCoordinator;
        _member.Start(count);

        _member.Apply(_member.Elections(0, count).Select(election => Vacated(election, VacancyCause.CrashConfirmed)));

        Assert.Equal([expected], _member.Take(afterMs: 1_000));
    }

    [Fact]
    public void Changes_that_keep_arriving_are_logged_after_five_seconds()
    {
        _member.Start(100);

        for (var number = 0; number < 25; number++)
        {
            Assert.Empty(_member.Take(afterMs: 200));
            _member.Apply(_member.Elections(number, 1).Select(election => Promoted(Vacated(election, VacancyCause.HandedOver), "n3")));
        }

        Assert.StartsWith("Information 1020 25 elections ", Assert.Single(_member.Take(afterMs: 200)), StringComparison.Ordinal);
    }

    [Fact]
    public void The_changes_of_one_election_are_logged_in_order()
    {
        _member.Start(2);

        _member.Apply(_member.Elections(1, 1).Select(election => Vacated(election, VacancyCause.Unhealthy)));
        _member.Apply(_member.Elections(0, 1).Select(election => Promoted(Vacated(election, VacancyCause.HandedOver), "n3")));
        _member.Apply(_member.Elections(0, 1).Select(election => Vacated(election, VacancyCause.Unhealthy)));

        Assert.Collection(
            _member.Take(afterMs: 1_000),
            line => Assert.Contains("e1: there is no leader after term 1.", line, StringComparison.Ordinal),
            line => Assert.Contains("e0: n3 leads in term 2.", line, StringComparison.Ordinal),
            line => Assert.Contains("e0: there is no leader after term 2.", line, StringComparison.Ordinal));
    }

    [Fact]
    public void A_starting_member_logs_the_current_leaders_and_no_past_failover()
    {
        _member.Apply(Enumerable.Range(0, 3).Select(number =>
            Promoted(Vacated(Promoted(new ElectionState { Name = $"e{number}" }, "n2"), VacancyCause.LeaseExpired), "n3")));

        Assert.Equal(["Information 1021 3 elections have a leader: n3."], _member.Take(afterMs: 250));
    }

    [Fact]
    public void A_non_voting_member_logs_only_its_own_elections()
    {
        using var member = new ReporterHarness(isVoter: false);
        member.Start(3);

        member.Apply(member.Elections(0, 3).Select(election => Vacated(election, VacancyCause.CrashConfirmed)));

        Assert.StartsWith("Warning 1003 Election e0:", Assert.Single(member.Take(afterMs: 1_000)), StringComparison.Ordinal);
    }

    [Fact]
    public void An_election_that_disappears_leaves_no_vacancy()
    {
        _member.Start(2);

        _member.Apply(_member.Elections(0, 1).Select(election => Vacated(election, VacancyCause.HandedOver)));
        _member.Apply(_member.State.Elections.Without("e0"));

        Assert.Empty(_member.Take(afterMs: 60_000));
    }

    [Theory]
    [InlineData(VacancyCause.HandedOver, 0)]
    [InlineData(VacancyCause.CrashConfirmed, 1)]
    public void A_stopping_member_logs_only_an_unexpected_vacancy(VacancyCause cause, int events)
    {
        _member.Start(1);
        _member.Context.IsStopping = true;

        _member.Apply(_member.Elections(0, 1).Select(election => Vacated(election, cause)));
        _member.Context.Changes.Flush();

        Assert.Equal(events, _member.Take().Length);
    }

    [Fact]
    public void A_member_is_not_reported_as_down_before_an_earlier_failover()
    {
        _member.IsCoordinator = true;
        _member.Start(2);
        var session = new SessionState { Id = new SessionId("n2", 1), Process = Guid.NewGuid() };

        _member.Apply(_member.Elections(0, 2).Select(election => Promoted(Vacated(election, VacancyCause.HandedOver), "n3")));
        _member.Apply([], new ClusterEvent.SessionClosed(session, VacancyCause.Goodbye, "the member shut down"));

        Assert.Equal(["1020", "2001"], _member.Take(afterMs: 250).Select(line => line.Split(' ')[1]));
    }

    [Fact]
    public void The_crash_of_a_member_that_leads_nothing_is_a_warning()
    {
        _member.IsCoordinator = true;
        var session = new SessionState { Id = new SessionId("n2", 1), Process = Guid.NewGuid() };

        _member.Apply([], new ClusterEvent.SessionClosed(session, VacancyCause.CrashConfirmed, "it crashed"));

        Assert.Equal(["Warning 2001 Member n2 (incarnation 1) is down: it crashed."], _member.Take());
    }
}
