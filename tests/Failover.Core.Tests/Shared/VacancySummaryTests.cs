using Failover.Shared;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Shared;

public sealed class VacancySummaryTests
{
    private static readonly CandidateReport Standby = new() { Member = "web2", Session = Id("web2") };

    private static readonly ElectionStatus Requested = Vacancy("web1") with { Request = WithOpenRequest(Approved()).Request };

    private static readonly ElectionStatus Paused = Vacancy("web1") with { Pause = new Pause(By("pause"), null) };

    [Fact]
    public void A_crashed_member_is_named_although_it_is_no_longer_listed()
    {
        var led = Vacancy("web2") with { Leader = new LeaderInfo("web2", 1, null, new Dictionary<string, string>()) };

        var line = Assert.Single(VacancySummary.Of(Status([led, .. Enumerable.Repeat(Requested, 1_024)])));

        Assert.Equal("web1 crashed; 1,024 elections await approval", line.Text);
        Assert.Equal(("web1", "approve", 1_024), (line.Member, line.Command, line.Elections.Count));
    }

    [Theory]
    [InlineData(VacancyCause.LeaseExpired, null, "web1's lease expired")]
    [InlineData(VacancyCause.Goodbye, null, "web1 shut down")]
    [InlineData(VacancyCause.HandedOver, "the host is stopping", "web1 shut down")]
    [InlineData(VacancyCause.HandedOver, "the member stops", "web1 shut down")]
    [InlineData(VacancyCause.HandedOver, "the member left the election", "web1 stepped down")]
    [InlineData(VacancyCause.Operator, null, "web1's leadership was ended by an operator")]
    public void The_line_starts_with_the_cause(VacancyCause cause, string? reason, string expected)
    {
        var log = ThreeCandidates().Lead("a").Apply(new Command.Vacate("e", 1, cause, reason, 0));
        var election = Requested with { Cause = cause, WhyVacant = VacancyReport.Of(log.State, log.Election)!.Why };

        Assert.Equal($"{expected}; 1 election awaits approval", Assert.Single(VacancySummary.Of(Status(election))).Text);
    }

    [Theory]
    [InlineData(false, "web1's leader service failed; 1 election awaits approval", "approve")]
    [InlineData(true, "A leader service keeps failing; 1 election awaits a fix and then approval", "explain")]
    public void A_failed_service_is_shown_with_its_key_and_error(bool keepsFailing, string text, string command)
    {
        var election = Requested with
        {
            Name = "tenant~_41cme",
            Cause = VacancyCause.ServiceFailed,
            WhyVacant = "leader service Worker failed: no schema",
            ServiceKeepsFailing = keepsFailing,
        };

        var line = Assert.Single(VacancySummary.Of(Status(election)));

        Assert.Equal((text, command), (line.Text, line.Command));
        Assert.Equal("tenant[\"Acme\"]: leader service Worker failed: no schema.", line.Detail);
    }

    [Fact]
    public void A_failing_key_source_is_the_cause_regardless_of_the_last_leaders()
    {
        var line = Assert.Single(VacancySummary.Of(Status(Unjoined("web1"), Unjoined("web2"))));

        Assert.Equal((null, "The key source of tenant is failing; 2 elections have no eligible candidate"), (line.Member, line.Text));

        static ElectionStatus Unjoined(string leader) =>
            Vacancy(leader) with { Name = "tenant~a", Candidates = [], AwaitsKeySource = true };
    }

    [Theory]
    [InlineData("data migration", "tenant[\"Acme\"] is paused by alice (data migration).")]
    [InlineData(null, "tenant[\"Acme\"] is paused by alice.")]
    public void A_stopped_key_is_shown_with_its_pause(string? reason, string detail)
    {
        var pause = new Pause(new OperatorNote("alice", reason, "key"), null);
        var stopped = Paused with { Name = "tenant~_41cme", Cause = VacancyCause.Operator, Pause = pause };

        var line = Assert.Single(VacancySummary.Of(Status(stopped)));

        Assert.Equal("web1's leadership was ended by an operator; 1 election is paused", line.Text);
        Assert.Equal((detail, "resume"), (line.Detail, line.Command));
    }

    [Fact]
    public void A_lack_of_candidates_is_shown_with_its_remedy()
    {
        var log = ThreeCandidates().Lead("a").Apply(new Command.Vacate("e", 1, VacancyCause.CrashConfirmed, null, 0));
        var report = VacancyReport.Of(log.State, log.Election with { Candidates = log.Election.Candidates.Clear() })!;
        var election = Vacancy("web1") with { Name = "orders", Candidates = [], WhyVacant = report.Why };

        var line = Assert.Single(VacancySummary.Of(Status(election)));

        Assert.Equal("orders: crash confirmed; no candidate is eligible; start a replica.", line.Detail);
    }

    [Fact]
    public void A_custom_policy_that_has_not_chosen_a_leader_is_named()
    {
        var log = Vacant(new PromotionPolicy { Name = "caught-up" });
        var election = Vacancy("web1") with { Policy = log.Election.Policy, WhyVacant = VacancyReport.Of(log.State, log.Election)!.Why };

        var line = Assert.Single(VacancySummary.Of(Status(election, election)));

        Assert.Equal(("web1 crashed; 2 elections await a custom policy", "explain"), (line.Text, line.Command));
        Assert.EndsWith("; the policy 'caught-up' has not chosen a leader.", line.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void A_drain_is_named()
    {
        var status = Status(Requested with { Cause = VacancyCause.HandedOver }) with
        {
            Members = [new MemberStatus { Name = "web1", ClusterAddress = "", Drained = By("drain") }],
        };

        Assert.Equal("web1 was drained; 1 election awaits approval", Assert.Single(VacancySummary.Of(status)).Text);
    }

    [Fact]
    public void One_cause_is_one_line_whose_action_addresses_the_first_obstacle()
    {
        var rejected = Vacancy("web1") with { PassedOver = [new PassedOver(Id("web2"), "rejected")] };
        var abandoned = Vacancy("web1") with { Candidates = [Standby with { Excluded = "it is drained" }] };

        var line = Assert.Single(VacancySummary.Of(Status(Vacancy("web1"), abandoned, rejected, Paused, Paused)));

        Assert.Equal(
            "web1 crashed; 2 elections are paused, 1 has only rejected or timed-out candidates, 1 has no eligible candidate, " +
            "1 is choosing a leader",
            line.Text);
        Assert.Equal("resume", line.Command);
        Assert.Equal([Paused, Paused], line.Elections);
    }

    [Fact]
    public void An_election_that_never_had_a_leader_names_no_member()
    {
        var election = Vacancy("web1") with { Cause = VacancyCause.FirstElection, History = [], Candidates = [] };

        var line = Assert.Single(VacancySummary.Of(Status(election)));

        Assert.Equal((null, "no leader yet; 1 election has no eligible candidate", "explain"), (line.Member, line.Text, line.Command));
    }

    [Fact]
    public void The_last_line_combines_the_smallest_causes()
    {
        var others = Enumerable.Range(3, 50).Select(number => Vacancy($"web{number}") with { Request = Requested.Request });

        var lines = VacancySummary.Of(Status([.. others, Requested, Requested]));

        Assert.Equal(
            [
                ("web1", "web1 crashed; 2 elections await approval"),
                ("web10", "web10 crashed; 1 election awaits approval"),
                (null, "49 other causes; 49 elections await approval"),
            ],
            lines.Select(line => (line.Member, line.Text)));
    }

    [Theory]
    [InlineData("", "", "0 of 2 approvals")]
    [InlineData("ann:b", "ann:b", "1 of 2 approvals, by ann")]
    [InlineData("", "ann:b", "1 with 1 of 2 approvals, by ann; 1 with 0 of 2 approvals")]
    [InlineData("", "ann:c", "1 in which c has 1 of 2 approvals, by ann; 1 with 0 of 2 approvals")]
    [InlineData("ann:b bob:c", "ann:b bob:c", "b has 1 of 2 approvals, by ann; c has 1 of 2 approvals, by bob")]
    public void Requests_that_need_several_approvals_show_their_count_and_approvers(string first, string second, string expected)
    {
        var line = Assert.Single(VacancySummary.Of(Status(ApprovedBy(first), ApprovedBy(second))));

        Assert.Equal($"web1 crashed; 2 elections await approval ({expected})", line.Text);

        static ElectionStatus ApprovedBy(string approvals)
        {
            var log = WithOpenRequest(Approved(2));
            foreach (var approval in approvals.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                log.Approve(approval.Split(':')[1], approval.Split(':')[0]);
            }

            return Requested with { Request = log.Request };
        }
    }

    [Fact]
    public void An_outage_has_no_lines() => Assert.Empty(VacancySummary.Of(Status(Requested) with { Outage = "No majority." }));

    private static ElectionStatus Vacancy(string lastLeader) => new()
    {
        Name = "orders",
        Term = 1,
        Cause = VacancyCause.CrashConfirmed,
        Since = At,
        Policy = Approved(),
        Candidates = [Standby],
        History = [new TermRecord(1, Id(lastLeader), VacancyCause.FirstElection, At)],
    };

    private static ClusterStatus Status(params IReadOnlyList<ElectionStatus> elections) => new()
    {
        ClusterId = "failover",
        Member = "n1",
        HasSession = true,
        Index = 1,
        Members = [],
        Elections = elections,
        AuditCount = 0,
        AuditHead = "",
    };
}
