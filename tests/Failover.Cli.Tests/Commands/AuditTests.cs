using System.Text.Json;
using Failover.AspNetCore.Contracts;
using Failover.Cli.Http;

namespace Failover.Cli.Tests.Commands;

public sealed class AuditTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    private string FilePath => _directory.PathOf("audit.jsonl");

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Lists_the_latest_records()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster(records: 60));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "list", "--limit", "2"));

        Assert.Contains("59", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("60", tool.Out.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("58 ", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("list", "orders.0", "orders", "records belong to single partitions. Name one, for example with --election orders.0")]
    [InlineData("export", "orders.0", "Orders", "records belong to single partitions. Name one, for example with --election orders.0")]
    [InlineData("list", "tenant~acme", "tenant", "records belong to single keys. Name one with --election tenant --key KEY")]
    [InlineData("list", "orders.0", "orders.0", null)]
    [InlineData("list", "orders.0", "removed", null)]
    public async Task A_partition_set_or_a_group_leads_to_its_elections(string command, string election, string typed, string? advice)
    {
        var partition = election == "orders.0" ? new PartitionSet("orders", 2)[0] : null;
        var cluster = new FakeCluster { Election = FakeCluster.Led("n1", 5) with { Name = election, Partition = partition } };
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", command, "--election", typed));

        if (advice is null)
        {
            Assert.Empty(tool.Error.Text);
        }
        else
        {
            Assert.Contains(advice, tool.Error.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task An_approval_labels_its_member_as_proposed()
    {
        var cluster = new FakeCluster(records: 3);
        cluster.Append("request-approved");
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "list", "--limit", "1"));

        Assert.Contains("n2#3 (proposed)", tool.Out.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("->", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lists_a_page_with_the_command_for_the_next()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster(records: 30));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "list", "--after", "10", "--limit", "5", "--election", "dispatcher"));

        Assert.Equal("?after=10&limit=5&election=dispatcher", member.Received[^1].Query);
        Assert.Contains("failover audit list --limit 5 --election dispatcher --after 15", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Decisions_are_listed_after_they_have_left_the_trail()
    {
        var cluster = new FakeCluster(records: 1_200);
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("GET audit/decisions", Reply.Json(new FakeCluster(records: 3).Records, FailoverJson.Default.IReadOnlyListAuditRecord));
        var (list, decisions) = (new Tool(member), new Tool(member));

        Assert.Equal(0, await list.RunAsync("audit", "list"));
        Assert.Equal(0, await decisions.RunAsync("audit", "list", "--decisions", "--limit", "2", "-o", "json"));

        Assert.Contains("failover audit list --decisions", list.Error.Text, StringComparison.Ordinal);
        using var json = JsonDocument.Parse(decisions.Out.Text);
        Assert.Equal([2, 3], json.RootElement.EnumerateArray().Select(record => record.GetProperty("number").GetInt64()));
    }

    [Fact]
    public async Task Exports_every_page_as_lines_that_verify()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster(records: 1_000));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "export", "--file", FilePath));
        Assert.Equal(1_000, (await File.ReadAllLinesAsync(FilePath, TestContext.Current.CancellationToken)).Length);

        var check = new Tool();
        Assert.Equal(0, await check.RunAsync("audit", "verify", "--file", FilePath));
        Assert.Contains("Intact: 1000 records, 1 to 1000", check.Out.Text, StringComparison.Ordinal);
        Assert.Equal(2, await tool.RunAsync("audit", "export", "--file", FilePath));
    }

    [Fact]
    public async Task Verifies_a_file_that_a_member_has_open_for_writing()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster(records: 5));
        Assert.Equal(0, await new Tool(member).RunAsync("audit", "export", "--file", FilePath));
        await using var sink = new FileStream(FilePath, FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
        var check = new Tool();

        Assert.Equal(0, await check.RunAsync("audit", "verify", "--file", FilePath));

        Assert.Contains("Intact: 5 records", check.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Exports_new_records_to_standard_output()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster(records: 5));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "export", "--after", "3"));

        var lines = tool.Out.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal([4, 5], lines.Select(line => JsonElement.Parse(line).GetProperty("number").GetInt64()));
    }

    [Fact]
    public async Task An_export_that_failed_leaves_no_file_and_can_be_tried_again()
    {
        await using var dead = await FakeMember.StartAsync();
        await using var alive = await FakeMember.StartAsync();
        await dead.KillAsync();

        Assert.Equal(3, await new Tool(dead).RunAsync("audit", "export", "--file", FilePath));

        Assert.Empty(Directory.GetFiles(Path.GetDirectoryName(FilePath)!, $"{Path.GetFileName(FilePath)}*"));
        Assert.Equal(0, await new Tool(alive).RunAsync("audit", "export", "--file", FilePath));
    }

    [Fact]
    public async Task Records_that_are_no_longer_retained_are_reported_as_missing()
    {
        var cluster = new FakeCluster(records: 9);
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("GET audit", Reply.Json(cluster.Records.Skip(5).ToArray(), FailoverJson.Default.IReadOnlyListAuditRecord));
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("audit", "export", "--after", "3"));

        Assert.Empty(tool.Out.Text);
        Assert.Contains("Records 4 to 5 are missing", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("failover audit export --after 5", tool.Error.Text, StringComparison.Ordinal);
    }

    /// <summary>Gaps are expected for a team that sees only its own elections.</summary>
    [Fact]
    public async Task A_filtered_trail_is_not_reported_as_broken()
    {
        var cluster = new FakeCluster(records: 9);
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("GET audit", Reply.Json(cluster.Records.Where(record => record.Number is 2 or 5).ToArray(), FailoverJson.Default.IReadOnlyListAuditRecord));
        member.Always("GET permissions", Reply.Json(
            new Permissions { SeesAll = false, Operates = false, ChangesVoters = false, ExceptElections = [], ExceptMembers = [] },
            ContractJson.Default.Permissions));

        var list = new Tool(member);
        Assert.Equal(0, await list.RunAsync("audit", "list", "--limit", "3"));
        Assert.Contains("12:00:05", list.Out.Text, StringComparison.Ordinal);

        var export = new Tool(member);
        Assert.Equal(0, await export.RunAsync("audit", "export", "--after", "0"));
        Assert.Equal(2, export.Out.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);

        var verify = new Tool(member);
        Assert.Equal(1, await verify.RunAsync("audit", "verify"));
        Assert.Contains("you can view only the records of some elections", verify.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_without_a_record_is_not_intact()
    {
        await File.WriteAllTextAsync(FilePath, "\n", TestContext.Current.CancellationToken);
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("audit", "verify", "--file", FilePath));

        Assert.Contains("contains no records", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_clusters_chain_is_checked_against_its_head()
    {
        var cluster = new FakeCluster(records: 5);
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("audit", "verify", "--output", "json"));

        using var json = JsonDocument.Parse(tool.Out.Text);
        Assert.True(json.RootElement.GetProperty("intact").GetBoolean());
        Assert.Equal(cluster.Records[^1].Hash, json.RootElement.GetProperty("head").GetString());

        // A completely rewritten trail has a valid chain, but a different head.
        member.Always("GET status", Reply.Json(cluster.Status with { AuditHead = "00" }, FailoverJson.Default.ClusterStatus));
        Assert.Equal(1, await tool.RunAsync("audit", "verify"));
    }

    [Theory]
    [InlineData("because", "a better reason", 3)]
    [InlineData("alice", "mallory", 3)]
    public async Task A_changed_record_is_found(string text, string changed, long broken)
    {
        await WriteAsync(new FakeCluster(records: 5), lines => lines[2] = lines[2].Replace(text, changed, StringComparison.Ordinal));
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("audit", "verify", "--file", FilePath, "-o", "json"));

        using var json = JsonDocument.Parse(tool.Out.Text);
        Assert.False(json.RootElement.GetProperty("intact").GetBoolean());
        Assert.Equal(broken, json.RootElement.GetProperty("broken").GetInt64());
    }

    [Fact]
    public async Task A_missing_record_is_found()
    {
        await WriteAsync(new FakeCluster(records: 5), lines => lines.RemoveAt(2));
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("audit", "verify", "--file", FilePath));

        Assert.Contains("Record 4 breaks the hash chain", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_truncated_trail_is_detected_by_the_stored_hash()
    {
        var cluster = new FakeCluster(records: 5);
        await WriteAsync(cluster, lines => lines.RemoveAt(4));

        Assert.Equal(0, await new Tool().RunAsync("audit", "verify", "--file", FilePath, "--head", cluster.Records[3].Hash));
        Assert.Equal(1, await new Tool().RunAsync("audit", "verify", "--file", FilePath, "--head", cluster.Records[4].Hash));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_earlier_head_fails_but_the_trail_is_not_called_broken(bool isFile)
    {
        var cluster = new FakeCluster(records: 5);
        await WriteAsync(cluster, lines => lines.AddRange(lines[1..4]));
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);
        string[] source = isFile ? ["--file", FilePath] : [];

        Assert.Equal(1, await tool.RunAsync(["audit", "verify", .. source, "--head", cluster.Records[2].Hash.ToUpperInvariant()]));

        Assert.Contains(
            "The hash chain is intact, but --head is the hash of the earlier record 3, which is followed by 2 records.",
            tool.Error.Text,
            StringComparison.Ordinal);
        Assert.DoesNotContain("Preserve", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_records_after_an_earlier_head_include_a_new_history()
    {
        var cluster = new FakeCluster(records: 5);
        var reinitialized = new FakeCluster(records: 0).Append("drained");
        await WriteAsync(cluster, lines => lines.Add(JsonSerializer.Serialize(reinitialized, FailoverJson.Default.AuditRecord)));
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("audit", "verify", "--file", FilePath, "--head", cluster.Records[2].Hash));

        Assert.Contains("record 3, which is followed by 3 records.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("A new history begins in line 6.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, 1, "Record 5 breaks the hash chain")]
    [InlineData(4, 4, "does not match --head")]
    public async Task A_head_never_makes_a_damaged_trail_look_intact(int removed, int head, string expected)
    {
        var cluster = new FakeCluster(records: 5);
        await WriteAsync(cluster, lines => lines.RemoveAt(removed));
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("audit", "verify", "--file", FilePath, "--head", cluster.Records[head].Hash));

        Assert.Contains(expected, tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("Preserve this trail", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_record_is_reported_with_its_line_number()
    {
        await WriteAsync(new FakeCluster(records: 2), lines => lines.Add("{}"));
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("audit", "verify", "--file", FilePath));

        Assert.Contains("line 3: this is not an audit record", tool.Error.Text, StringComparison.Ordinal);
    }

    private Task WriteAsync(FakeCluster cluster, Action<List<string>> change)
    {
        List<string> lines = [.. cluster.Records.Select(record => JsonSerializer.Serialize(record, FailoverJson.Default.AuditRecord))];
        change(lines);
        return File.WriteAllLinesAsync(FilePath, lines, TestContext.Current.CancellationToken);
    }
}
