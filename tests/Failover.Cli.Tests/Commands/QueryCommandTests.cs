using System.Text.Json;
using Failover.Configuration;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Cli.Tests.Commands;

public sealed class QueryCommandTests
{
    [Theory]
    [InlineData("status", "GET /failover/status", "shop|coordinator n3|dispatcher|n1#4|3m 0s ago|operator-approved|n2:7101|zone=a")]
    [InlineData("elections", "GET /failover/status", "dispatcher|n1#4|5")]
    [InlineData("elections dispatcher", "GET /failover/status, GET /failover/elections/dispatcher, GET /failover/elections/dispatcher/explain", "n1#4 leads in term 5|after 1m escalate|VACANT BEFORE|12.5 ms")]
    [InlineData("members", "GET /failover/status", "n1|none|n3#3|coordinator")]
    [InlineData("requests", "GET /failover/status", "No pending promotion requests")]
    [InlineData("explain dispatcher", "GET /failover/elections/dispatcher, GET /failover/elections/dispatcher/explain", "n1 leads because|n2 would follow|it is drained")]
    [InlineData("policy show dispatcher", "GET /failover/status, GET /failover/elections/dispatcher", "--request-timeout|1m|--on-timeout|escalate")]
    public async Task Reads_and_shows(string line, string expected, string shown)
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        var code = await tool.RunAsync(line.Split(' '));

        Assert.Equal(0, code);
        Assert.Equal("", tool.Error.Text);
        Assert.Equal(expected, string.Join(", ", member.Received.Select(request => $"{request.Method} {request.Path}")));
        Assert.All(shown.Split('|'), text => Assert.Contains(text, tool.Out.Text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("status", "clusterId")]
    [InlineData("elections dispatcher", "policy")]
    [InlineData("explain dispatcher", "summary")]
    [InlineData("policy show dispatcher", "approvals")]
    public async Task Prints_the_servers_value_as_json(string line, string property)
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync([.. line.Split(' '), "--output", "json"]));

        using var json = JsonDocument.Parse(tool.Out.Text);
        Assert.True(json.RootElement.TryGetProperty(property, out _), tool.Out.Text);
    }

    [Theory]
    [InlineData("elections", 1)]
    [InlineData("members", 3)]
    [InlineData("requests", 1)]
    [InlineData("audit list", 3)]
    public async Task Prints_lists_as_json(string line, int count)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync([.. line.Split(' '), "-o", "json"]));

        using var json = JsonDocument.Parse(tool.Out.Text);
        Assert.Equal(count, json.RootElement.GetArrayLength());
    }

    [Fact]
    public async Task An_election_shows_the_coordinators_ranks_and_leadership_counts()
    {
        var cluster = new FakeCluster();
        cluster.Explanation = cluster.Explanation with
        {
            Candidates = [FakeCluster.Candidate("n2", 1) with { Position = 77 }, FakeCluster.Candidate("n1", 2) with { Leaderships = 3 }],
        };
        await using var member = await FakeMember.StartAsync(cluster);
        var (text, json) = (new Tool(member), new Tool(member));

        Assert.Equal(0, await text.RunAsync("elections", "dispatcher"));
        Assert.Equal(0, await json.RunAsync("elections", "dispatcher", "-o", "json"));

        Assert.Matches(@"RANK +SESSION +PRIORITY +POSITION +LEADS.*\nn2 +1 +n2#3 +10 +77 +0 .*\nn1 +2 +n1#3 +10 +0 +3 ", text.Out.Text);
        Assert.Equal(3, JsonElement.Parse(json.Out.Text).GetProperty("candidates")[0].GetProperty("leaderships").GetInt32());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_a_coordinator_an_election_omits_the_columns_that_are_unknown(bool hangs)
    {
        await using var member = await FakeMember.StartAsync();
        var clock = new FakeTimeProvider(FakeCluster.Now);
        member.Always(
            "GET elections/dispatcher/explain",
            hangs ? Reply.Hang(clock, TimeSpan.FromSeconds(3)) : Reply.Problem(503, OperatorOutcome.Unavailable, "none"));
        var tool = new Tool(member) { Clock = clock };

        Assert.Equal(0, await tool.RunAsync("elections", "dispatcher", "--timeout", "1h"));

        Assert.Matches(@"CANDIDATE +SESSION +PRIORITY +LABELS.*\nn1 ", tool.Out.Text);
        Assert.Equal("", tool.Error.Text);
    }

    [Fact]
    public async Task A_drained_member_that_stopped_is_listed_only_if_it_can_return()
    {
        var generated = DefaultMemberName.Create("web-7", 1);
        var stopped = new MemberStatus { Name = "web1", ClusterAddress = "", IsJoined = true, Drained = new("alice", "deploy", "key") };
        var cluster = new FakeCluster();
        cluster.Members = [.. cluster.Members, stopped, stopped with { Name = generated }];
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("members"));

        Assert.Matches("web1 .* non-voting, stopped; drained by alice", tool.Out.Text);
        Assert.DoesNotContain(generated, tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Shows_pending_requests_and_the_next_command()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });
        var tool = new Tool(member);

        await tool.RunAsync("status");

        Assert.Contains("vacant: crash confirmed", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("request 7, revision 2, candidate n2", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("failover approve dispatcher", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Shows_the_evidence_of_one_request()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("requests", "dispatcher"));

        Assert.All(
            ["promote n2#3 in dispatcher, in term 6", "a late write is possible", "does not respond", "2.3 s earlier", "no more can fail", "(--force overrides)"],
            text => Assert.Contains(text, tool.Out.Text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Warns_of_a_member_that_may_be_behind()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { HasSession = false });
        var tool = new Tool(member);

        await tool.RunAsync("status");

        Assert.Contains("its view may be out of date", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_field_that_the_server_omits_gets_its_default()
    {
        await using var member = await FakeMember.StartAsync();
        const string Sparse = """
            {"name":"dispatcher","term":5,"cause":"Resigned","since":"2026-03-01T11:00:00Z","policy":{"name":"operator-approved"},
             "candidates":[{"member":"n1","later":1}],"history":[]}
            """;
        member.Always("GET elections/dispatcher", Reply.Text(Sparse, "application/json"));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("elections", "dispatcher"));

        Assert.Contains("operator-approved, 1 approval, no timeout", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("<html>")]
    [InlineData("""{"name":null,"term":5,"cause":"Resigned","since":"2026-03-01T11:00:00Z","policy":{},"candidates":[],"history":[]}""")]
    [InlineData("""{"name":"x","term":5,"cause":"LaterWord","since":"2026-03-01T11:00:00Z","policy":{},"candidates":[],"history":[]}""")]
    public async Task An_unexpected_response_is_reported(string body)
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("GET elections/dispatcher", Reply.Text(body, "application/json"));
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("elections", "dispatcher"));

        Assert.Contains("Unexpected response", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Distinguishes_a_missing_resource_from_a_missing_API()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("elections", "other"));
        Assert.StartsWith("failover: No election matches 'other'.", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Check the path", tool.Error.Text, StringComparison.Ordinal);

        var lost = new Tool().With("FAILOVER_SERVERS", $"{member.Url}/elsewhere");
        Assert.Equal(1, await lost.RunAsync("status"));
        Assert.Contains("Check the path", lost.Error.Text, StringComparison.Ordinal);
        Assert.Contains("app.MapFailover()", lost.Error.Text, StringComparison.Ordinal);
    }
}
