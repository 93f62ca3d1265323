using System.Text.Json;

namespace Failover.Cli.Tests.Commands;

/// <summary>The commands for scripts and monitoring: <c>status --check</c>, <c>wait</c> and <c>health</c>.</summary>
public sealed class MonitoringTests
{
    [Fact]
    public async Task A_vacancy_fails_the_check_but_not_the_plain_status()
    {
        var cluster = new FakeCluster();
        await using var member = await FakeMember.StartAsync(cluster);

        Assert.Equal(0, await new Tool(member).RunAsync("status", "--check"));

        cluster.Election = FakeCluster.Vacant();
        var tool = new Tool(member);
        Assert.Equal(0, await tool.RunAsync("status"));
        Assert.Equal(5, await tool.RunAsync("status", "--check"));
        Assert.Contains("dispatcher has had no leader for 3m 0s.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", "Dispatcher", 0)]
    [InlineData("status --check", "Dispatcher", 5)]
    [InlineData("status --check --name dispatcher", "Dispatcher", 5)]
    [InlineData("status --check --name dispatcher", "orders", 0)]
    [InlineData("status --check --name orders", "orders", 1)]
    public async Task A_rejected_registration_is_shown_with_its_fix_and_fails_the_check(string command, string name, int exitCode)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Rejections = [new("w1", name, "rename it")] });
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync(command.Split(' ')));
        Assert.Contains(
            $"w1 is not a candidate of {name}: rename it.", (exitCode == 0 ? tool.Out : tool.Error).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", KeySourceProblemKind.Failing, 0)]
    [InlineData("status --check", KeySourceProblemKind.Failing, 5)]
    [InlineData("status --check", KeySourceProblemKind.Emptied, 0)]
    [InlineData("status --check --name dispatcher", KeySourceProblemKind.Failing, 0)]
    [InlineData("status --check --name tenant", KeySourceProblemKind.Failing, 1)]
    public async Task A_problem_of_a_key_source_is_shown_and_a_failure_fails_the_check(
        string command, KeySourceProblemKind kind, int exitCode)
    {
        var problem = new KeySourceProblem { Member = "w1", Group = "tenant", Kind = kind, Since = DateTimeOffset.UnixEpoch };
        await using var member = await FakeMember.StartAsync(new FakeCluster { KeySourceProblems = [problem] });
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync(command.Split(' ')));
        Assert.Contains("The key source of group tenant", (exitCode == 0 ? tool.Out : tool.Error).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", "dispatcher", true, true, 0)]
    [InlineData("status --check", "dispatcher", true, true, 5)]
    [InlineData("status --check", "dispatcher", false, true, 0)]
    [InlineData("status --check", "dispatcher", true, false, 0)]
    [InlineData("status --check --name dispatcher", "dispatcher", true, true, 5)]
    [InlineData("status --check --name dispatcher", "billing", true, true, 0)]
    public async Task A_stuck_service_is_shown_and_fails_the_check_if_it_is_overdue_and_holds_a_leadership(
        string command, string election, bool isOverdue, bool holdsLeadership, int exitCode)
    {
        var stuck = new StuckService { Member = "w1", Election = election, Service = "Relay", Term = 3, Since = DateTimeOffset.UnixEpoch };
        await using var member = await FakeMember.StartAsync(
            new FakeCluster { StuckServices = [stuck with { IsOverdue = isOverdue, HoldsLeadership = holdsLeadership }] });
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync(command.Split(' ')));
        Assert.Contains($"stuck on w1: Relay of {election}", (exitCode == 0 ? tool.Out : tool.Error).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", VacancyCause.ServiceFailed, 0, "1 of 1 led, 1 failing")]
    [InlineData("status", VacancyCause.ServiceFailed, 0, "The work of dispatcher keeps failing")]
    [InlineData("elections dispatcher", VacancyCause.ServiceFailed, 0, "last error: 28P01")]
    [InlineData("status --check", VacancyCause.ServiceFailed, 5, "on n2 in term 3: 28P01.")]
    [InlineData("status --check --output json", VacancyCause.ServiceFailed, 5, "on n2 in term 3: 28P01.")]
    [InlineData("status --check --name dispatcher --state vacant", VacancyCause.ServiceFailed, 5, "28P01")]
    [InlineData("status --check", VacancyCause.CrashConfirmed, 0, "The process that leads dispatcher keeps crashing")]
    public async Task Failing_work_is_shown_despite_a_leader_and_only_a_service_failure_fails_the_check(
        string command, VacancyCause cause, int exitCode, string expected)
    {
        var cluster = new FakeCluster();
        cluster.Election = cluster.Election with { RepeatedFailure = new() { Cause = cause, Member = "n2", Term = 3, Error = "28P01" } };
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync(command.Split(' ')));
        Assert.Contains(expected, (exitCode == 0 ? tool.Out : tool.Error).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", 0)]
    [InlineData("status --check-voters", 0)]
    [InlineData("status --check", 5)]
    [InlineData("status --check --output json", 5)]
    [InlineData("status --check --name dispatcher --state vacant", 5)]
    public async Task A_waiting_policy_is_shown_and_fails_the_check(string command, int exitCode)
    {
        var cluster = new FakeCluster();
        cluster.Election = WithWaitingPolicy(cluster.Election);
        cluster.Members = [.. cluster.Members.Where(voter => voter.Session is not null)];
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync(command.Split(' ')));
        var output = exitCode == 0 ? tool.Out : tool.Error;
        Assert.Contains("The policy of dispatcher is still automatic.", output.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_override_of_the_configured_policy_passes_the_check()
    {
        var cluster = new FakeCluster();
        cluster.Election = WithWaitingPolicy(cluster.Election) with { IsPolicySetByOperator = true, PolicyWaitsFor = null };
        await using var member = await FakeMember.StartAsync(cluster);

        Assert.Equal(0, await new Tool(member).RunAsync("status", "--check"));
    }

    [Fact]
    public async Task A_vacancy_is_reported_before_a_waiting_policy()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = WithWaitingPolicy(FakeCluster.Vacant()) });
        var tool = new Tool(member);

        Assert.Equal(5, await tool.RunAsync("status", "--check"));
        Assert.Contains("dispatcher has had no leader", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_connected_member_is_preferred_to_a_partitioned_one()
    {
        await using var lost = await FakeMember.StartAsync(new FakeCluster { HasSession = false });
        await using var connected = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });

        Assert.Equal(5, await new Tool(lost, connected).RunAsync("status", "--check"));
        Assert.Equal(3, await new Tool(lost).RunAsync("status", "--check"));
    }

    [Fact]
    public async Task Waits_until_there_is_a_leader()
    {
        var cluster = new FakeCluster { Election = FakeCluster.Vacant() };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Once("GET elections/dispatcher", context =>
        {
            var before = Reply.Json(cluster.Election, FailoverJson.Default.ElectionStatus);
            cluster.Election = FakeCluster.Led("n2", 6);
            return before(context);
        });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("wait", "Dispatcher", "--for", "leader"));

        Assert.Contains("n2#4 leads in term 6", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Waits_for_a_cluster_that_is_still_starting()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once("GET elections/dispatcher", Reply.Problem(503, OperatorOutcome.Unavailable, "it starts"));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("wait", "dispatcher"));

        await member.KillAsync();
        Assert.Equal(3, await tool.RunAsync("wait", "dispatcher", "--timeout", "1s"));
    }

    [Fact]
    public async Task Waits_for_an_election_that_is_registered_later_than_others()
    {
        var cluster = new FakeCluster { Election = FakeCluster.Led("n1", 5) with { Name = "reports" } };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Once("GET elections/dispatcher", Reply.Problem(404, OperatorOutcome.NotFound, "there is no such election"));
        member.Once("GET elections/dispatcher", Reply.Json(FakeCluster.Led("n2", 1), FailoverJson.Default.ElectionStatus));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("wait", "dispatcher"));

        Assert.Contains("Waiting for election dispatcher to be created.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_election_that_is_never_created_is_reported_as_unknown_after_the_timeout()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("wait", "dispatchr", "--timeout", "1s"));

        Assert.Contains("dispatcher", tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--for request")]
    [InlineData("--member n3")]
    [InlineData("--for vacancy")]
    public async Task A_timeout_exits_with_5_and_reports_the_current_state(string condition)
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(5, await tool.RunAsync(["wait", "dispatcher", "--timeout", "1s", .. condition.Split(' ')]));

        Assert.Contains("after 1s. dispatcher now: n1#4 leads in term 5.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Health_reports_each_address()
    {
        await using var well = await FakeMember.StartAsync();
        await using var lost = await FakeMember.StartAsync(new FakeCluster { HasSession = false });
        await using var dead = await FakeMember.StartAsync();
        await dead.KillAsync();

        Assert.Equal(0, await new Tool(well).RunAsync("health"));
        Assert.Equal(3, await new Tool(dead).RunAsync("health"));
        var tool = new Tool(well, lost, dead);
        Assert.Equal(1, await tool.RunAsync("health", "-o", "json"));

        using var json = JsonDocument.Parse(tool.Out.Text);
        Assert.Equal([true, false, false], json.RootElement.EnumerateArray().Select(server => server.GetProperty("healthy").GetBoolean()));
        Assert.Equal([true, true, false], json.RootElement.EnumerateArray().Select(server => server.TryGetProperty("milliseconds", out _)));
    }

    private static ElectionStatus WithWaitingPolicy(ElectionStatus election) => election with
    {
        Policy = PromotionPolicy.Automatic,
        ConfiguredPolicy = new PromotionPolicy { Name = PromotionPolicy.OperatorApprovedName },
        PolicyWaitsFor = "n3 to run with the same settings",
    };
}
