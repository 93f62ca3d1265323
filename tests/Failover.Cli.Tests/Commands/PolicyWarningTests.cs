using Failover.Shared;

namespace Failover.Cli.Tests.Commands;

/// <summary>The lease of n1 in zone a has expired, and a request proposes n2 in zone b. The dashboard shows the same warnings.</summary>
public sealed class PolicyWarningTests
{
    private const string OpenRequest = "The new policy applies at once to the open request of dispatcher, and may grant it.";

    private static readonly PromotionPolicy Approved = new(PromotionPolicy.OperatorApprovedName, ApproveReturn: true);
    private static readonly PromotionPolicy Limited = Approved with { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 2 };

    private static readonly ElectionStatus Vacant = FakeCluster.Vacant() with { Policy = Approved };

    [Theory]
    [InlineData("--request-timeout 1m --on-timeout promote", "a request that times out promotes its candidate")]
    [InlineData("--name automatic", "every promotion is automatic")]
    [InlineData("--name automatic-within-limits", "a promotion within the limits is automatic")]
    [InlineData("--name automatic-within-limits --within-label zone", "a promotion within the limits is automatic")]
    [InlineData("--name careful", "the custom policy decides whether approval is needed")]
    [InlineData("--automatic-handover true", "a planned stop or a drain hands over automatically")]
    [InlineData("--approve-return false", "a returning leader is promoted automatically")]
    [InlineData("--on-timeout promote", null)]
    [InlineData("--approvals 2 --request-timeout 1m", null)]
    public async Task The_preview_warns_of_promotions_without_approval(string options, string? exemption)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = Vacant });
        var tool = new Tool(member) { Answer = "n", Width = 200 };

        Assert.Equal(1, await tool.RunAsync($"policy set dispatcher {options} --reason x".Split(' ')));

        var warnings = tool.Out.Text.Split('\n').Where(line => line.Split(' ') is ["This", "change", ..] or ["The", "new", "policy", ..]);
        string?[] expected =
        [
            exemption is null ? null : $"This change allows promotions without approval in dispatcher: {exemption}.",
            OpenRequest,
        ];
        Assert.Equal(expected.OfType<string>(), warnings);
    }

    [Fact]
    public void Only_wider_limits_are_a_warning()
    {
        var led = FakeCluster.Led("n1", 5) with { Policy = Limited };

        Assert.Contains("the new limits", Assert.Single(WarningsOf(led, Limited with { MostPromotions = 3 })), StringComparison.Ordinal);
        Assert.Empty(WarningsOf(led, Limited with { MostPromotions = 1 }));
    }

    [Fact]
    public void Leaving_the_automatic_policy_is_no_warning() =>
        Assert.Empty(WarningsOf(FakeCluster.Led("n1", 5) with { Policy = PromotionPolicy.Automatic }, Limited));

    private static string[] WarningsOf(ElectionStatus election, PromotionPolicy next) =>
        [.. PolicyChange.Warnings([new PolicyChange(election, next)])];
}
