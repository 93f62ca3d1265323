using System.Text.Json;

namespace Failover.Cli.Tests.Commands;

public sealed class OutageTests
{
    private const string Outage = "No majority: n1 and n3 are not responding.";

    public static TheoryData<string> Reads =>
    [
        "elections", "elections dispatcher", "requests", "requests dispatcher", "members", "policy show dispatcher", "audit list",
        "audit list --after 1", "audit verify",
    ];

    [Theory]
    [MemberData(nameof(Reads))]
    public async Task Every_read_reports_the_outage_and_no_leader(string line)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { HasSession = false, Outage = Outage });
        var (text, json) = (new Tool(member), new Tool(member));

        Assert.Equal(0, await text.RunAsync(line.Split(' ')));
        Assert.Equal(0, await json.RunAsync([.. line.Split(' '), "-o", "json"]));

        Assert.StartsWith(Outage, text.Out.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("leads in term", text.Out.Text, StringComparison.Ordinal);
        Assert.StartsWith(Outage, json.Error.Text, StringComparison.Ordinal);
        Assert.NotEqual(JsonValueKind.Undefined, JsonElement.Parse(json.Out.Text).ValueKind);
    }

    [Theory]
    [InlineData("elections", "none (last n1)")]
    [InlineData("members", "last dispatcher")]
    [InlineData("elections dispatcher -o json", $"\"outage\": \"{Outage}\"")]
    public async Task The_last_leader_is_marked_as_such(string line, string expected)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { HasSession = false, Outage = Outage });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync(line.Split(' ')));

        Assert.Contains(expected, tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status")]
    [InlineData("members")]
    public async Task The_voters_that_do_not_respond_are_marked_as_down(string command)
    {
        var status = new FakeCluster { HasSession = false, Outage = Outage }.Status with { UnreachableVoters = ["n1", "n3"] };
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member.Always("GET status", Reply.Json(status, FailoverJson.Default.ClusterStatus)));

        Assert.Equal(0, await tool.RunAsync(command));

        Assert.Matches(@"(?m)^n1 .* down *\nn2 .* - *\nn3 .* down *$", tool.Out.Text);
    }

    [Fact]
    public async Task An_export_reports_the_outage_outside_its_records()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { HasSession = false, Outage = Outage });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "export"));

        Assert.StartsWith("{", tool.Out.Text, StringComparison.Ordinal);
        Assert.StartsWith(Outage, tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_connected_member_is_preferred_to_a_partitioned_one()
    {
        await using var partitioned = await FakeMember.StartAsync(new FakeCluster { HasSession = false, Outage = Outage });
        await using var connected = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Led("n3", 6) });
        var tool = new Tool(partitioned, connected);

        Assert.Equal(0, await tool.RunAsync("elections", "dispatcher"));

        Assert.StartsWith("dispatcher: n3#4 leads in term 6", tool.Out.Text, StringComparison.Ordinal);
    }

    /// <summary>A voter whose disk hangs still responds, but has not applied the entry that opened the request.</summary>
    [Fact]
    public async Task An_approval_finds_the_request_at_a_connected_member()
    {
        await using var stale = await FakeMember.StartAsync(
            new FakeCluster { HasSession = false, Election = FakeCluster.Led("n1", 5) with { Outage = Outage } });
        await using var connected = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });
        connected.Always("POST elections/dispatcher/approve", Reply.Done());
        var tool = new Tool(stale, connected);

        Assert.Equal(0, await tool.RunAsync("approve", "dispatcher", "--yes"));
    }
}
