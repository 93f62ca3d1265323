using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.Sessions;

namespace Failover.Cli.Tests.Docs;

/// <summary>The manual's examples match the CLI's output on a terminal of 80 columns.</summary>
public sealed partial class ShownOutputTests
{
    private const string Guide = "docs/operations/approving-promotions.md";

    [Fact]
    public async Task The_state_of_a_cluster_without_a_leader()
    {
        await using var member = await FakeMember.StartAsync(WithoutLeader());
        var tool = new Tool(member) { IsTerminal = true, Width = 80 }.With("NO_COLOR", "1");

        Assert.Equal(0, await tool.RunAsync("status"));

        Assert.Equal(Shown(Guide, "shop as seen by n2"), Trimmed(tool.Out.Text));
    }

    [Fact]
    public async Task The_evidence_and_the_prompt()
    {
        await using var member = await FakeMember.StartAsync(WithoutLeader());
        var tool = new Tool(member) { Answer = "n", Width = 80 }.With("NO_COLOR", "1");

        Assert.Equal(1, await tool.RunAsync("approve", "dispatcher"));

        var question = tool.Error.Text[..(tool.Error.Text.IndexOf("[y/N]", StringComparison.Ordinal) + "[y/N]".Length)];
        Assert.Equal(Shown(Guide, "dispatcher has had no leader for"), Trimmed(tool.Out.Text + question + "\n"));
    }

    [Fact]
    public async Task The_effect_of_a_drain()
    {
        var cluster = new FakeCluster();
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST members/n1/drain", context =>
        {
            cluster.Election = FakeCluster.Vacant();
            return Reply.Done("n1 is drained; nobody leads dispatcher until an operator approves")(context);
        });
        var tool = new Tool(member) { Answer = "y", Width = 80 }.With("NO_COLOR", "1");

        Assert.Equal(0, await tool.RunAsync("drain", "n1", "--reason", "kernel"));

        Assert.Equal(Shown(Guide, "n1 leads dispatcher."), Trimmed(tool.Error.Text + "y\n" + tool.Out.Text));
    }

    [Fact]
    public async Task The_health_of_each_address()
    {
        await using var first = await FakeMember.StartAsync(new FakeCluster { Self = "n1" });
        await using var second = await FakeMember.StartAsync(new FakeCluster { Self = "n2" });
        await using var third = await FakeMember.StartAsync(new FakeCluster { Self = "n3" });
        var tool = new Tool(first, second, third);

        Assert.Equal(0, await tool.RunAsync("health"));

        Assert.Equal(WithoutFigures(Shown(Guide, "ADDRESS")), WithoutFigures(Trimmed(tool.Out.Text)));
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

    private static FakeCluster WithoutLeader()
    {
        var vacant = FakeCluster.Vacant();
        return new FakeCluster
        {
            Members = [.. new FakeCluster().Members.Select(member => member with { Leads = [] })],
            Election = vacant with
            {
                Cause = VacancyCause.LeaseExpired,
                Candidates = [.. vacant.Candidates, FakeCluster.Candidate("n3", null)],
                Request = vacant.Request! with
                {
                    Why = "every change of leader needs approval",
                    OpenedAt = FakeCluster.Now - TimeSpan.FromMinutes(3),
                    Evidence = vacant.Request!.Evidence with
                    {
                        Candidates =
                        [
                            FakeCluster.Candidate("n2", 1),
                            FakeCluster.Candidate("n3", 2) with { IsCoordinator = true },
                            FakeCluster.Candidate("n1", null, "it has no session"),
                        ],
                        RecentPromotions =
                        [
                            new TermRecord(4, new SessionId("n2", 2), VacancyCause.CrashConfirmed, FakeCluster.Now.AddDays(-9))
                            {
                                DetectionMs = 61,
                            },
                            new TermRecord(5, new SessionId("n1", 4), VacancyCause.HandedOver, FakeCluster.Now.AddDays(-2)),
                        ],
                    },
                },
            },
        };
    }

    /// <summary>The code block of a page that starts with the given text.</summary>
    private static string Shown(string page, string beginning)
    {
        var text = Read(page);
        var start = text.IndexOf($"```\n{beginning}", StringComparison.Ordinal) + "```\n".Length;
        return text[start..text.IndexOf("```", start, StringComparison.Ordinal)];
    }

    /// <summary>Tables also pad their last column.</summary>
    private static string Trimmed(string output) => string.Join('\n', output.Split('\n').Select(line => line.TrimEnd()));

    private static string Read(string page) => File.ReadAllText(Path.Combine(Repository.Root, page));

    /// <summary>Addresses and times differ from run to run, and columns are as wide as what is in them.</summary>
    private static string WithoutFigures(string text) => Space().Replace(Figure().Replace(text, "…"), " ");

    [GeneratedRegex(@"https?://[\w.:]+|[\d.]+(?= ms)")]
    private static partial Regex Figure();

    [GeneratedRegex(" +")]
    private static partial Regex Space();

    [GeneratedRegex(@"(?<=^```json\n)\{\s*""message"".*?(?=^```)", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Failure();
}
