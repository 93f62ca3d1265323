namespace Failover.Cli.Tests.Commands;

/// <summary>A decision on several requests shows why their policies require approval, before its prompt.</summary>
public sealed class ApprovalReasonTests
{
    private const string Lag = "the replica lags by 90 s";

    [Theory]
    [InlineData("approve --all", 2)]
    [InlineData("approve --all", 21)]
    [InlineData("reject tenant --reason x", 2)]
    public async Task A_shared_reason_is_shown_once(string line, int count)
    {
        var output = await DeclineAsync(line, [.. Enumerable.Repeat(Lag, count)]);

        Assert.EndsWith($"\nApproval needed for {count} requests: {Lag}", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Three_reasons_are_shown_shortened_and_the_others_are_counted()
    {
        var output = await DeclineAsync("approve tenant", [new string('x', 1_000), "another zone", Lag, "fourth", Lag, "fifth"]);

        Assert.Equal(
            [
                $"Approval needed for 2 requests: {Lag}",
                $"Approval needed for 1 request: {new string('x', 199)}…",
                "Approval needed for 1 request: another zone",
                "… and 2 more reasons. To list them: failover requests tenant --all",
            ],
            output.Split('\n')[^4..]);
    }

    private static async Task<string> DeclineAsync(string line, string[] reasons)
    {
        var elections = reasons.Select((why, key) => FakeCluster.Vacant() with
        {
            Name = $"tenant~{key}",
            Policy = new PromotionPolicy(PromotionPolicy.OperatorApprovedName),
            Request = FakeCluster.Request(revision: 1, number: key + 1, "n2") with { Election = $"tenant~{key}", Why = why },
        });
        var status = new FakeCluster().Status with { Elections = [.. elections] };
        await using var member = await FakeMember.StartAsync();
        member.Always("GET status", Reply.Json(status, FailoverJson.Default.ClusterStatus));
        var tool = new Tool(member) { Answer = "n", Width = 300 };

        Assert.Equal(1, await tool.RunAsync(line.Split(' ')));

        Assert.Contains("[y/N]", tool.Error.Text, StringComparison.Ordinal);
        return tool.Out.Text.TrimEnd();
    }
}
