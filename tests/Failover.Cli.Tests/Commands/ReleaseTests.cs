namespace Failover.Cli.Tests.Commands;

/// <summary>A command that removes a leader reports the effect beforehand, and the result afterwards.</summary>
public sealed class ReleaseTests
{
    [Theory]
    [InlineData("drain n1 --reason kernel", "members/n1/drain")]
    [InlineData("resign dispatcher --reason kernel", "elections/dispatcher/resign")]
    public async Task A_vacancy_that_needs_approval_is_announced(string line, string route)
    {
        var cluster = new FakeCluster();
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always($"POST {route}", context =>
        {
            cluster.Election = FakeCluster.Vacant();
            return Reply.Done("n1 is drained")(context);
        });
        var tool = new Tool(member) { Answer = "y" }.With("NO_COLOR", "1");

        Assert.Equal(0, await tool.RunAsync(line.Split(' ')));

        Assert.Contains("n1 leads dispatcher. It will have no leader until you approve a successor.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("To hand over first: failover hand-over dispatcher\n", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("dispatcher has no leader: request 7 awaits approval.", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("failover approve dispatcher\n", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_successor_is_named()
    {
        var cluster = new FakeCluster();
        cluster.Election = cluster.Election with { Policy = PromotionPolicy.Automatic };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST members/n1/drain", context =>
        {
            cluster.Election = FakeCluster.Led("n2", 6);
            return Reply.Done()(context);
        });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("drain", "N1", "--reason", "kernel", "--yes"));

        Assert.Contains("a successor is promoted once the work has stopped", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("n2 leads dispatcher in term 6.", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "Review and decide: failover approve")]
    [InlineData(true, "After you have fixed the error: failover approve")]
    public async Task The_status_shows_the_error_of_a_failed_service_before_it_advises_approval(bool keepsFailing, string advice)
    {
        var election = FakeCluster.Vacant() with
        {
            Cause = VacancyCause.ServiceFailed,
            WhyVacant = "leader service Worker failed: no schema",
            ServiceKeepsFailing = keepsFailing,
        };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election });
        var tool = new Tool(member);

        await tool.RunAsync("status");

        Assert.Contains("Cause: leader service Worker failed: no schema.", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains(advice, tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_status_names_the_removal_of_a_deleted_key_that_its_request_keeps()
    {
        const string Removal = "remove-election tenant~gone --reason TEXT";
        var vacant = FakeCluster.Vacant();
        var cluster = new FakeCluster
        {
            Election = vacant with { Name = "tenant~gone", Request = vacant.Request! with { Candidate = null }, NextStep = Removal },
        };
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        await tool.RunAsync("status");

        Assert.Contains($"Next step: failover {Removal}", tool.Out.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("failover approve", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_paused_election_and_a_leader_without_a_standby_cause_warnings()
    {
        var cluster = new FakeCluster();
        cluster.Election = cluster.Election with { Pause = new Pause(new OperatorNote("bob", "release", "k"), null) };
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        await tool.RunAsync("drain", "n1", "--reason", "kernel", "--dry-run");
        Assert.Contains("which is paused. It keeps its leader until it is resumed", tool.Error.Text, StringComparison.Ordinal);

        cluster.Election = FakeCluster.Led("n1", 5) with { Candidates = [FakeCluster.Candidate("n1", null), FakeCluster.Candidate("n2", null, "it has no session")] };
        await tool.RunAsync("drain", "n1", "--reason", "kernel", "--dry-run");
        Assert.Contains("It keeps its leader until another candidate is eligible", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("no leader", tool.Error.Text, StringComparison.Ordinal);

        await tool.RunAsync("resign", "dispatcher", "--reason", "kernel", "--dry-run");
        Assert.Contains("It will have no leader until another candidate is eligible", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resigning_a_paused_election_advises_resuming_only_afterwards()
    {
        var pause = new Pause(new OperatorNote("bob", "migration", "k"), null);
        var cluster = new FakeCluster();
        cluster.Election = cluster.Election with { Pause = pause };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST elections/dispatcher/resign", context =>
        {
            cluster.Election = FakeCluster.Vacant() with { Request = null, Pause = pause };
            return Reply.Done()(context);
        });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("resign", "dispatcher", "--reason", "migration", "--yes"));

        Assert.DoesNotContain("failover resume", tool.Error.Text, StringComparison.Ordinal);
        Assert.EndsWith("To start it again: failover resume dispatcher\n", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(PromotionPolicy.OperatorApprovedName, true)]
    [InlineData(PromotionPolicy.AutomaticName, false)]
    public async Task Undrain_advises_an_approved_balance_if_elections_require_approval(string policy, bool isAdvised)
    {
        var cluster = new FakeCluster();
        cluster.Election = cluster.Election with { Policy = new PromotionPolicy { Name = policy } };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST members/n1/undrain", Reply.Done());
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("undrain", "n1"));

        Assert.Equal(isAdvised, tool.Out.Text.Contains("failover balance --approve", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Undraining_the_standby_of_a_drained_leader_reports_the_vacancy()
    {
        var cluster = CreateDrainedPair();
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST members/n2/undrain", context =>
        {
            cluster.Election = FakeCluster.Vacant();
            return Reply.Done()(context);
        });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("undrain", "n2"));

        Assert.Equal(
            "n1 is drained, and releases its elections once n2 can take over.\n" +
            "n1 leads dispatcher. It will have no leader until you approve a successor.\n",
            tool.Error.Text);
        Assert.Contains("dispatcher has no leader: request 7 awaits approval.", tool.Out.Text, StringComparison.Ordinal);
        Assert.EndsWith("failover approve dispatcher\n", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("n2", true)]
    [InlineData("n1", false)]
    public async Task The_dry_run_of_an_undrain_warns_only_if_a_leader_would_stop(string undrained, bool isWarned)
    {
        await using var member = await FakeMember.StartAsync(CreateDrainedPair());
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("undrain", undrained, "--dry-run"));

        Assert.Equal(isWarned, tool.Error.Text.Contains("To keep the leader, first run: failover undrain n1", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("drain n1 --reason kernel --yes")]
    [InlineData("undrain n1")]
    public async Task An_operator_without_view_access_can_drain_and_undrain(string line)
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("GET status", Reply.Text("", "text/plain", 403));

        Assert.Equal(0, await new Tool(member).RunAsync(line.Split(' ')));

        Assert.Single(member.Acts);
    }

    /// <summary>n1 keeps its leadership although it is drained, because its only standby n2 is also drained.</summary>
    private static FakeCluster CreateDrainedPair()
    {
        var cluster = new FakeCluster();
        var note = new OperatorNote("bob", "kernel", "k");
        cluster.Members = [.. cluster.Members.Take(2).Select(one => one with { Drained = note, Session = new SessionId(one.Name, 3) })];
        cluster.Election = cluster.Election with
        {
            Candidates = [FakeCluster.Candidate("n1", null, "it is drained by bob"), FakeCluster.Candidate("n2", null, "it is drained by bob")],
        };
        return cluster;
    }
}
