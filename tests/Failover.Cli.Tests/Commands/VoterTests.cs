namespace Failover.Cli.Tests.Commands;

/// <summary>The CLI previews a membership change before the prompt.</summary>
public sealed class VoterTests
{
    private const string Outlook =
        "the voters are n1, n2, n3, n4, and 1 of 4 may fail; before the change, the voters are n1, n2, n3, and 1 of 3 may fail";

    [Theory]
    [InlineData("y", 0, 2)]
    [InlineData("n", 1, 1)]
    public async Task The_resulting_voters_precede_the_prompt(string answer, int code, int acts)
    {
        await using var member = await FakeMember.StartAsync(CreateCluster(isVoterDown: false));
        member.Always("POST members/n4/add", context => Reply.Done($"would be done: {Outlook}")(context));
        var tool = new Tool(member) { Answer = answer };

        Assert.Equal(code, await tool.RunAsync("members", "add", "n4", "--reason", "a fourth machine"));

        Assert.Contains("Would be done: the voters are n1, n2, n3, n4, and 1 of 4 may fail;", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("Add n4 as a voter? [y/N]", tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal(acts, member.Acts.Count);
        Assert.Equal("""{"reason":"a fourth machine","dryRun":true}""", member.Acts[0].Body);
        Assert.Equal(acts, member.Acts.Select(act => act.Key).Distinct().Count());
    }

    [Fact]
    public async Task An_invalid_change_is_rejected_before_the_prompt()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("POST members/n2/replace", Reply.Problem(409, OperatorOutcome.Conflict, "n2 is alive: add n4 first, then remove n2"));
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(4, await tool.RunAsync("members", "replace", "n2", "n4", "--reason", "fire"));

        Assert.Single(member.Acts);
        Assert.Contains("n2 is alive: add n4 first, then remove n2", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("[y/N]", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_status_names_a_missing_link_instead_of_how_many_voters_may_fail()
    {
        var cluster = new FakeCluster();
        var voter = cluster.Members[1];
        cluster.Members =
        [
            voter with { Name = "n1" },
            voter with { Name = "n2", MissingLinks = ["n3"] },
            voter with { Name = "n3", MissingLinks = ["n2"] },
        ];
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        // Every voter is up, and this option does not check links.
        Assert.Equal(0, await tool.RunAsync("status", "--check-voters"));

        Assert.Contains("Members: 3 of 3 voters up, 1 link missing", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("No link between n2 and n3. ", tool.Out.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("may fail", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_advice_for_a_voter_that_is_down_begins_with_its_log()
    {
        await using var member = await FakeMember.StartAsync(CreateCluster(isVoterDown: true));
        var tool = new Tool(member);

        Assert.Equal(5, await tool.RunAsync("status", "--check-voters"));

        Assert.Matches("(?s)First read the voter's log.+Otherwise restart the voter", tool.Error.Text);
    }

    [Theory]
    [InlineData(true, ". Voter n1 is down. No more voters may fail: the next failure stops the cluster.")]
    [InlineData(false, ", and 1 of 3 may fail.")]
    public async Task A_change_and_its_preview_state_how_many_voters_may_fail_now(bool isDown, string risk)
    {
        await using var member = await FakeMember.StartAsync(CreateCluster(isDown));
        member.Always("POST members/n1/replace", Reply.Done("now n1, n2, n3 vote, and 1 of 3 may fail"));
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(0, await tool.RunAsync("members", "replace", "n1", "n1", "--reason", "new disk"));

        Assert.Contains($"Would be done: now the voters are n1, n2, n3{risk}\n", tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal($"Done: now the voters are n1, n2, n3{risk}\n", tool.Out.Text);
    }

    [Theory]
    [InlineData("replace n1 n4", 3, "1 failure")]
    [InlineData("replace N1 n4", 5, "2 failures")]
    [InlineData("add n4", 3, "no more failures: the next one would stop the cluster")]
    [InlineData("add n4", 4, "1 more failure")]
    [InlineData("remove n1", 4, "1 failure")]
    [InlineData("remove n2", 5, "no more failures: the next one would stop the cluster")]
    public async Task While_a_voter_is_down_a_dry_run_states_the_tolerance_of_the_new_set(string change, int voters, string tolerance)
    {
        var cluster = CreateCluster(isVoterDown: true);
        var running = cluster.Members[1];
        cluster.Members =
        [
            .. cluster.Members,
            .. Enumerable.Range(5, voters - 3).Select(number => running with { Name = $"n{number}" }),
            running with { Name = "n4", IsJoined = true },
        ];
        await using var member = await FakeMember.StartAsync(cluster);
        var words = change.Split(' ');
        var result = new OperatorResult("key", OperatorOutcome.Done, $"would be done: {Outlook}") { IsDryRun = true };
        member.Always($"POST members/{words[1].ToLowerInvariant()}/{words[0]}", Reply.Json(result, FailoverJson.Default.OperatorResult));
        var (dryRun, prompt) = (new Tool(member), new Tool(member) { Answer = "n" });

        Assert.Equal(0, await dryRun.RunAsync(["members", .. words, "--reason", "planned", "--dry-run"]));
        Assert.Equal(1, await prompt.RunAsync(["members", .. words, "--reason", "planned"]));

        var expected = $"before the change, the voters are n1, n2, n3. Voter n1 is down. The new voter set tolerates {tolerance}.\n";
        Assert.EndsWith(expected, dryRun.Out.Text, StringComparison.Ordinal);
        Assert.Contains(expected, prompt.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_list_shows_non_voting_members_and_whether_they_can_become_voters()
    {
        var cluster = new FakeCluster();
        cluster.Members =
        [
            .. cluster.Members,
            cluster.Members[1] with { Name = "n4", IsJoined = true, CanGetVote = true },
            cluster.Members[1] with { Name = "pod-1", IsJoined = true },
        ];
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("members"));

        var lines = tool.Out.Text.Split('\n');
        Assert.EndsWith("non-voting, can become a voter; not a candidate", Assert.Single(lines, line => line.StartsWith("n4 ", StringComparison.Ordinal)).TrimEnd(), StringComparison.Ordinal);
        Assert.EndsWith("non-voting; not a candidate", Assert.Single(lines, line => line.StartsWith("pod-1 ", StringComparison.Ordinal)).TrimEnd(), StringComparison.Ordinal);
    }

    private static FakeCluster CreateCluster(bool isVoterDown)
    {
        var cluster = new FakeCluster();
        cluster.Members = isVoterDown ? cluster.Members : [cluster.Members[1] with { Name = "n1" }, .. cluster.Members.Skip(1)];
        return cluster;
    }
}
