using System.Text.RegularExpressions;

namespace Failover.Cli.Tests.Commands;

/// <summary>What the CLI prints about rejected candidates. <c>FollowedAdviceTests</c> checks that the commands work.</summary>
public sealed class RejectionTests
{
    private const string Reset = "Then restore the policy: failover policy reset dispatcher --reason TEXT";
    private const string Raise = "Then restore the policy: failover policy set dispatcher --approvals 2 --reason TEXT";

    private static readonly PromotionPolicy TwoApprovals = new(PromotionPolicy.OperatorApprovedName, Approvals: 2);

    private static readonly ElectionStatus Rejected = FakeCluster.Vacant() with
    {
        Request = null,
        Policy = TwoApprovals,
        ConfiguredPolicy = TwoApprovals,
        Candidates = [FakeCluster.Candidate("n1", null, "it has no session"), FakeCluster.Candidate("n2", null)],
        PassedOver = [new PassedOver(new SessionId("n2", 3), "rejected by bob: it is slow")],
    };

    [Theory]
    [InlineData(false, false, new[] { Reset })]
    [InlineData(true, false, new[] { Raise })]
    [InlineData(false, true, new[] { Raise, Reset })]
    public async Task A_rejected_promotion_is_followed_by_both_ways(bool isSetByOperator, bool doSettingsDiffer, string[] restoration)
    {
        var election = Rejected with { IsPolicySetByOperator = isSetByOperator, ConfiguredOtherwise = doSettingsDiffer ? ["n2"] : [] };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election });
        member.Always(
            "POST elections/dispatcher/promote",
            Reply.Problem(409, OperatorOutcome.Conflict, "the policy of dispatcher asks for 2 operators: approve its promotion request"));
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("promote", "dispatcher", "n2", "--reason", "n1 is lost", "--yes"));

        Assert.Equal(
            [
                "Every candidate was rejected, or its request timed out (n2: rejected by bob: it is slow); " +
                "restart a candidate to get a new request.",
                "A restart also ends that candidate's other leaderships. To keep them, start another replica instead.",
                "If you can do neither, override the second operator, which is audited.",
                "First lower the approvals: failover policy set dispatcher --approvals 1 --reason TEXT",
                "Then promote: failover promote dispatcher n2 --reason TEXT",
                .. restoration,
            ],
            tool.Error.Text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)[2..]);
    }

    [Theory]
    [InlineData("dispatcher")]
    [InlineData("*")]
    public async Task No_prompt_offers_a_promotion_that_needs_two_operators(string selection)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = Rejected });
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(4, await tool.RunAsync("promote", selection, "n2", "--reason", "n1 is lost"));

        Assert.Contains("one operator cannot promote", tool.Out.Text + tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("[y/N]", tool.Error.Text, StringComparison.Ordinal);
        Assert.Empty(member.Acts);
    }

    [Theory]
    [InlineData(1, "dispatcher", "or you promote a member")]
    [InlineData(2, "dispatcher", "because one operator cannot promote under its policy")]
    [InlineData(2, "--all", "because one operator cannot promote under its policy")]
    public async Task The_prompt_of_reject_states_what_ends_the_rejection(int approvals, string selection, string end)
    {
        var election = Rejected with { Policy = TwoApprovals with { Approvals = approvals }, Request = FakeCluster.Request(2, 7, "n2") };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election with { PassedOver = [] } });
        var tool = new Tool(member) { Answer = "n" };

        Assert.Equal(1, await tool.RunAsync("reject", selection, "--reason", "it is slow"));

        Assert.Contains($"until a candidate starts or restarts, {end}.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("unless it restarts", tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status")]
    [InlineData("requests dispatcher")]
    [InlineData("approve dispatcher --yes")]
    public async Task A_rejected_standby_is_not_reported_as_absent(string line)
    {
        var election = Rejected with { Request = FakeCluster.Request(2, 7, candidate: null) };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election });
        var tool = new Tool(member);

        await tool.RunAsync(line.Split(' '));

        var output = tool.Out.Text + tool.Error.Text;
        Assert.Contains("2 operators must each run: failover approve dispatcher --candidate n2", output, StringComparison.Ordinal);
        Assert.DoesNotMatch("no eligible|none eligible|await(s|ing) a candidate", output);
    }

    [Theory]
    [InlineData("requests", "rejected or timed out")]
    [InlineData("requests dispatcher", "dispatcher has only rejected or timed-out candidates")]
    public async Task A_candidate_whose_request_timed_out_is_not_simply_called_rejected(string line, string expected)
    {
        var election = Rejected with
        {
            Request = FakeCluster.Request(2, 7, candidate: null),
            PassedOver = [new PassedOver(new SessionId("n2", 3), "nobody decided in time")],
        };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync(line.Split(' ')));

        Assert.Contains(expected, tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("a led election has an override", false)]
    [InlineData("another vacancy has a request", false)]
    [InlineData("a vacancy has another cause", false)]
    [InlineData("one has another candidate", false)]
    public async Task A_whole_group_is_advised_only_if_that_affects_no_other_election(string difference, bool isAdvised)
    {
        var led = Rejected with { Leader = FakeCluster.Led("n2", 5).Leader, PassedOver = [] };
        var last = difference switch
        {
            "a led election has an override" => led with { IsPolicySetByOperator = true },
            "another vacancy has a request" => Rejected with { Request = FakeCluster.Request(2, 7, "n2"), PassedOver = [] },
            "a vacancy has another cause" => Rejected with { Cause = VacancyCause.LeaseExpired },
            "one has another candidate" => Rejected with
            {
                Candidates = [FakeCluster.Candidate("n3", null)],
                PassedOver = [new PassedOver(new SessionId("n3", 3), "nobody decided in time")],
            },
            _ => led,
        };
        ElectionStatus[] elections = [Rejected, Rejected, Rejected, Rejected, last];
        await using var served = await ServedStatus.StartAsync(new FakeCluster().Status with
        {
            Elections = [.. elections.Select((election, key) => election with { Name = $"tenant~{key}" })],
        });
        var tool = new Tool();

        Assert.Equal(0, await tool.RunAsync("status", "--server", served.Url));

        Assert.Equal(isAdvised, tool.Out.Text.Contains("policy set 'tenant~*' --state vacant --approvals 1", StringComparison.Ordinal));
        Assert.Equal(!isAdvised, Regex.IsMatch(tool.Out.Text, "See why: failover explain|Review and decide"));
    }

    [Fact]
    public async Task Unrelated_elections_get_no_common_advice_because_another_operator_may_see_more_of_them()
    {
        await using var served = await ServedStatus.StartAsync(new FakeCluster().Status with
        {
            Elections = [.. Enumerable.Range(0, 5).Select(number => Rejected with { Name = $"orders{number}" })],
        });
        var tool = new Tool();

        Assert.Equal(0, await tool.RunAsync("status", "--server", served.Url));

        Assert.DoesNotContain("'*'", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("See why: failover explain orders0", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2, "orders0,orders1", "'orders0,orders1'", false)]
    [InlineData(11, "--state vacant", "--state vacant", true)]
    public async Task Policy_set_names_a_reset_of_only_the_changed_elections_and_what_it_discards(
        int count, string selection, string selectionOnWindows, bool mayExpire)
    {
        var election = Rejected with { IsPolicySetByOperator = true };
        var led = election with { Name = "payroll", Leader = FakeCluster.Led("n2", 5).Leader, PassedOver = [] };
        await using var served = await ServedStatus.StartAsync(new FakeCluster().Status with
        {
            Elections = [.. Enumerable.Range(0, count).Select(number => election with { Name = $"orders{number}" }), led],
        });
        var tool = new Tool { Answer = "n" }.With("FAILOVER_SERVERS", served.Url);

        Assert.Equal(1, await tool.RunAsync("policy", "set", "--state", "vacant", "--approvals", "1", "--reason", "n1 is lost"));

        var reset = $"failover policy reset {(OperatingSystem.IsWindows() ? selectionOnWindows : selection)} --reason TEXT";
        Assert.Contains(reset, tool.Out.Text, StringComparison.Ordinal);
        Assert.Equal(mayExpire, tool.Out.Text.Contains("'--state vacant' no longer selects these elections", StringComparison.Ordinal));
        Assert.Contains("That also discards an operator's earlier override.", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(VacancyCause.LeaseExpired, false, true)]
    [InlineData(VacancyCause.SessionReplaced, false, true)]
    [InlineData(VacancyCause.Operator, false, true)]
    [InlineData(VacancyCause.LeaseExpired, true, false)]
    [InlineData(VacancyCause.CrashConfirmed, false, false)]
    [InlineData(VacancyCause.Goodbye, false, false)]
    [InlineData(VacancyCause.Resigned, false, false)]
    public async Task The_previous_leader_is_inactive_only_if_it_has_surely_stopped(VacancyCause cause, bool isReplaced, bool mayWrite)
    {
        var request = FakeCluster.Request(2, 7, "n2");
        request = request with { Evidence = request.Evidence with { Cause = cause, IsOldLeaderReplaced = isReplaced } };
        var election = FakeCluster.Vacant() with { Request = request };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election });
        var tool = new Tool(member) { IsTerminal = true };

        Assert.Equal(0, await tool.RunAsync("requests", "dispatcher"));

        var line = tool.Out.Text.Split('\n').Single(text => text.Contains("previous leader (", StringComparison.Ordinal));
        Assert.Equal(mayWrite, line.Contains("a late write is possible", StringComparison.Ordinal));
        Assert.Equal(!mayWrite, line.Contains("\u001b[32minactive", StringComparison.Ordinal));
    }
}
