using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Cli.Tests.Docs;

/// <summary>The manual's examples match the CLI's output.</summary>
public sealed partial class ShownOutputTests
{
    private const string Guide = "docs/operations/approving-promotions.md";

    [Fact]
    public async Task The_state_of_a_cluster_without_a_leader()
    {
        var status = Recorded("request-opened.json");
        await using var member = await FakeMember.StartAsync();
        Serve(member, status);
        var tool = new Tool(member) { IsTerminal = true, Width = 80, Clock = ClockOf(status) }.With("NO_COLOR", "1");

        Assert.Equal(0, await tool.RunAsync("status"));

        Assert.Equal(WithoutFigures(Shown(Guide, "failover as seen by n1")), WithoutFigures(tool.Out.Text));
    }

    [Fact]
    public async Task The_evidence_and_the_prompt()
    {
        var status = Recorded("request-opened.json");
        await using var member = await FakeMember.StartAsync();
        Serve(member, status);
        var tool = new Tool(member) { Answer = "n", Width = 80, Clock = ClockOf(status) }.With("NO_COLOR", "1");

        Assert.Equal(1, await tool.RunAsync("approve", "dispatcher"));

        var question = tool.Error.Text[..(tool.Error.Text.IndexOf("[y/N]", StringComparison.Ordinal) + "[y/N]".Length)];
        Assert.Equal(WithoutFigures(Shown(Guide, "dispatcher has had no leader for")), WithoutFigures(tool.Out.Text + question));
    }

    [Fact]
    public async Task The_advice_after_a_revision()
    {
        var revised = Recorded("request-revised.json");
        await using var member = await FakeMember.StartAsync();
        Serve(member, Recorded("request-opened.json"));
        member.Always("POST elections/dispatcher/approve", context =>
        {
            Serve(member, revised);
            return Reply.Problem(412, OperatorOutcome.Stale, "the request was revised")(context);
        });
        var tool = new Tool(member) { Answer = "y", Width = 80, Clock = ClockOf(revised) }.With("NO_COLOR", "1");

        Assert.Equal(4, await tool.RunAsync("approve", "dispatcher"));

        // The text before the advice is the member's.
        var shown = Shown(Guide, "failover: request 1");
        var advice = shown[shown.IndexOf("Now:", StringComparison.Ordinal)..];
        Assert.EndsWith(WithoutFigures(advice), WithoutFigures(tool.Error.Text), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_effect_of_a_drain()
    {
        var cluster = new FakeCluster();
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST members/n1/drain", context =>
        {
            cluster.Election = FakeCluster.Vacant(number: 2);
            return Reply.Done("n1 is drained; nobody leads dispatcher until an operator approves")(context);
        });
        var tool = new Tool(member) { Answer = "y", Width = 80 }.With("NO_COLOR", "1");

        Assert.Equal(0, await tool.RunAsync("drain", "n1", "--reason", "kernel"));

        var shown = Shown(Guide, "web2 leads dispatcher.").Replace("web2", "n1", StringComparison.Ordinal);
        Assert.Equal(WithoutFigures(shown), WithoutFigures(tool.Error.Text + "y\n" + tool.Out.Text));
    }

    [Fact]
    public async Task The_health_of_each_address()
    {
        await using var first = await FakeMember.StartAsync(new FakeCluster { Self = "n1" });
        await using var second = await FakeMember.StartAsync(new FakeCluster { Self = "n2" });
        await using var third = await FakeMember.StartAsync(new FakeCluster { Self = "n3" });
        var tool = new Tool(first, second, third);

        Assert.Equal(0, await tool.RunAsync("health"));

        Assert.Equal(WithoutFigures(Shown(Guide, "ADDRESS")), WithoutFigures(tool.Out.Text));
    }

    [Fact]
    public async Task An_error_as_JSON()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant(revision: 4) });
        member.Always(
            "POST elections/dispatcher/approve",
            Reply.Problem(412, OperatorOutcome.Stale, "request 7 is in revision 4 by now, not 3: look at its evidence again"));
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("approve", "dispatcher", "--request", "7", "--revision", "3", "--yes", "--output", "json"));

        var shown = JsonNode.Parse(Failure().Match(Read("docs/reference/cli.md")).Value)!;
        var printed = JsonNode.Parse(tool.Error.Text)!;
        printed["key"] = shown["key"]!.DeepClone();
        Assert.Equal(shown.ToJsonString(), printed.ToJsonString());
    }

    /// <summary>A status recorded from one voter and three replicas, as in the guide's output.</summary>
    private static ClusterStatus Recorded(string file) =>
        JsonSerializer.Deserialize(Read($"tests/Failover.Cli.Tests/Docs/Recorded/{file}"), FailoverJson.Default.ClusterStatus)!;

    private static void Serve(FakeMember member, ClusterStatus status) => member
        .Always("GET status", Reply.Json(status, FailoverJson.Default.ClusterStatus))
        .Always("GET elections/dispatcher", Reply.Json(status.Elections[0], FailoverJson.Default.ElectionStatus));

    private static FakeTimeProvider ClockOf(ClusterStatus status) => new(status.Elections[0].Request!.RevisedAt.AddSeconds(5));

    /// <summary>The code block of a page that starts with the given text.</summary>
    private static string Shown(string page, string beginning)
    {
        var text = Read(page);
        var start = text.IndexOf($"```\n{beginning}", StringComparison.Ordinal) + "```\n".Length;
        return text[start..text.IndexOf("```", start, StringComparison.Ordinal)];
    }

    private static string Read(string page) => File.ReadAllText(Path.Combine(Repository.Root, page));

    /// <summary>Addresses and durations differ from run to run, and so do the columns and line breaks that depend on them.</summary>
    private static string WithoutFigures(string text) => Space().Replace(Figure().Replace(text, "…"), " ").Trim();

    [GeneratedRegex(@"https?://[\w.:]+|[\d.]+(?= ?m?s\b)")]
    private static partial Regex Figure();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();

    [GeneratedRegex(@"(?<=^```json\n)\{\s*""message"".*?(?=^```)", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Failure();
}
