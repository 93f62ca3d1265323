namespace Failover.Cli.Tests.CommandLine;

/// <summary>Common typing mistakes.</summary>
public sealed class TypoTests
{
    [Theory]
    [InlineData("stauts", "Unknown command 'stauts'. Did you mean status?")]
    [InlineData("handover dispatcher", "Did you mean hand-over?")]
    [InlineData("version", "Did you mean --version?")]
    [InlineData("policy sett dispatcher", "Did you mean set?")]
    [InlineData("members ad n4", "Unknown command 'ad'. Did you mean add?")]
    [InlineData("members n4", "Unknown command 'n4'. Available commands: add, remove, replace, move.")]
    [InlineData("members move n1 shop9 --reason x", "'shop9' is not an address; use host:port")]
    [InlineData("members add n4 --address :7101 --reason x", "--address: ':7101' is not an address")]
    [InlineData("status --chekc", "Unknown option --chekc. Did you mean --check?")]
    [InlineData("drain n1 --reason new kernel", "Unexpected argument: kernel. Quote values that contain spaces")]
    [InlineData("status tenant", "Unexpected argument: tenant. To select elections, use --name tenant.")]
    [InlineData("audit list orders", "To select an election, use --election orders.")]
    [InlineData("pause A B", "Unexpected argument: B. Separate several elections with commas")]
    [InlineData("drain --member web2", "Unknown option --member. The member is an argument of drain, so omit --member.")]
    [InlineData("pause --election orders", "The election is an argument of pause")]
    [InlineData("hand-over dispatcher --to n2", "Unknown option --to. Did you mean --target?")]
    [InlineData("hand-over --to n2", "Unknown option --to. Did you mean --target?")]
    [InlineData("policy set dispatcher --policy automatic", "Unknown option --policy. Did you mean --name?")]
    public async Task A_mistyped_command_gets_a_suggestion(string line, string message)
    {
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync(line.Split(' ')));

        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("elections Dispatcher")]
    [InlineData("explain DISPATCHER")]
    [InlineData("policy show Dispatcher")]
    [InlineData("status --output JSON")]
    public async Task Names_are_case_insensitive(string line)
    {
        await using var member = await FakeMember.StartAsync();

        Assert.Equal(0, await new Tool(member).RunAsync(line.Split(' ')));
    }

    [Fact]
    public async Task A_name_after_two_dashes_is_not_taken_for_an_option()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("explain", "--", "--orders"));

        Assert.Contains("The known name is dispatcher.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Names_are_sent_in_the_spelling_of_the_cluster()
    {
        await using var member = await FakeMember.StartAsync();

        Assert.Equal(0, await new Tool(member).RunAsync("hand-over", "Dispatcher ", "--target", "N2", "--yes"));

        var act = Assert.Single(member.Acts);
        Assert.Equal("/failover/elections/dispatcher/hand-over", act.Path);
        Assert.Equal("""{"target":"n2"}""", act.Body);
    }

    [Fact]
    public async Task The_error_for_an_unknown_name_lists_the_known_names()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("POST elections/dispatcher/hand-over", Reply.Problem(409, OperatorOutcome.NotEligible, "n9 cannot lead"));

        var election = new Tool(member);
        Assert.Equal(1, await election.RunAsync("explain", "dispatchr"));
        Assert.Contains("Did you mean dispatcher?", election.Error.Text, StringComparison.Ordinal);

        var other = new Tool(member);
        Assert.Equal(1, await other.RunAsync("elections", "orders"));
        Assert.Contains("The known name is dispatcher.", other.Error.Text, StringComparison.Ordinal);

        var candidate = new Tool(member);
        Assert.Equal(4, await candidate.RunAsync("hand-over", "dispatcher", "--target", "backup", "--yes"));
        Assert.Contains("The known names are n1, n2.", candidate.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_member_gets_a_suggestion_that_may_be_a_non_voting_member()
    {
        var web1 = new MemberStatus { Name = "web1", ClusterAddress = "", IsJoined = true };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Members = [.. new FakeCluster().Members, web1] });
        var tool = new Tool(member.Always("POST members/web9/drain", Reply.Problem(404, OperatorOutcome.NotFound, "not a member")));

        Assert.Equal(1, await tool.RunAsync("drain", "web9", "--reason", "x", "--yes"));

        Assert.Contains("Did you mean web1?", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Promoting_the_leader_reports_that_it_already_leads()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("promote", "dispatcher", "n1", "--force", "--reason", "x", "--yes"));

        Assert.Contains("n1 already leads dispatcher in term 5.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Empty(member.Acts);
    }

    [Fact]
    public async Task An_address_needs_no_scheme()
    {
        await using var member = await FakeMember.StartAsync();
        var bare = member.Url["http://".Length..];

        Assert.Equal(0, await new Tool().RunAsync("status", "-s", bare));
        Assert.Equal(0, await new Tool().With("FAILOVER_SERVERS", $" {bare}/failover , ").RunAsync("status"));
        Assert.Equal(0, await new Tool().RunAsync("status", "-s", $"{bare},{bare}"));
    }

    [Fact]
    public async Task A_token_is_not_sent_to_a_remote_host_without_an_explicit_scheme()
    {
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync("status", "-s", "n1.invalid:8443", "--token", "secret"));

        Assert.Contains("Specify http:// or https:// before n1.invalid:8443", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_wrong_scheme_is_named()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool();

        Assert.Equal(3, await tool.RunAsync("status", "-s", member.Url.Replace("http:", "https:", StringComparison.Ordinal)));

        Assert.Contains($"this port uses http, not https: use {member.Url}/failover", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pasted_reason_becomes_one_line()
    {
        await using var member = await FakeMember.StartAsync();

        Assert.Equal(0, await new Tool(member).RunAsync("pause", "dispatcher", "--reason", "INC-4711\t \r\n disk  full\n"));

        Assert.Equal("INC-4711 disk  full", (string)Assert.Single(member.Acts).Json["reason"]!);
    }
}
