using Failover.Shared;

namespace Failover.Cli.Tests.Commands;

/// <summary>The lease of n1 in zone a has expired, and a request proposes n2 in zone b. The dashboard shows the same warnings.</summary>
public sealed class PolicyWarningTests
{
    private const string Grant = "This change grants the open request of dispatcher at once.";

    private static readonly PromotionPolicy Approved = new(PromotionPolicy.OperatorApprovedName, ApproveReturn: true);
    private static readonly PromotionPolicy Limited = Approved with { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 2 };

    private static readonly ElectionStatus Vacant = FakeCluster.Vacant() with { Policy = Approved };

    [Theory]
    [InlineData("--request-timeout 1m --on-timeout promote", "a request that times out promotes its candidate", false)]
    [InlineData("--name automatic", "every promotion is automatic", true)]
    [InlineData("--name automatic-within-limits", "a promotion within the limits is automatic", true)]
    [InlineData("--name automatic-within-limits --within-label zone", "a promotion within the limits is automatic", false)]
    [InlineData("--name careful", "the custom policy decides whether approval is needed", false)]
    [InlineData("--automatic-handover true", "a planned stop or a drain hands over automatically", false)]
    [InlineData("--approve-return false", "a returning leader is promoted automatically", true)]
    [InlineData("--on-timeout promote", null, false)]
    [InlineData("--approvals 2 --request-timeout 1m", null, false)]
    public async Task The_preview_warns_of_promotions_without_approval(string options, string? exemption, bool isGranted)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = Vacant });
        var tool = new Tool(member) { Answer = "n", Width = 200 };

        Assert.Equal(1, await tool.RunAsync($"policy set dispatcher {options} --reason x".Split(' ')));

        var warnings = tool.Out.Text.Split('\n').Where(line => line.StartsWith("This change", StringComparison.Ordinal));
        string?[] expected =
        [
            exemption is null ? null : $"This change allows promotions without approval in dispatcher: {exemption}.",
            isGranted ? Grant : null,
        ];
        Assert.Equal(expected.OfType<string>(), warnings);
    }

    [Fact]
    public void Any_new_policy_within_limits_grants_a_request_that_only_the_count_has_caused() =>
        Assert.Equal([Grant], WarningsOf(Vacant with { Policy = Limited }, Limited with { MostPromotions = 1 }));

    [Fact]
    public void Wider_limits_are_a_warning_but_a_paused_election_grants_nothing()
    {
        var paused = Vacant with { Policy = Limited, Pause = new Pause(new OperatorNote("ann", "x", "key"), null) };

        Assert.Contains("the new limits", Assert.Single(WarningsOf(paused, Limited with { MostPromotions = 3 })), StringComparison.Ordinal);
    }

    [Fact]
    public void Leaving_the_automatic_policy_is_no_warning() =>
        Assert.Empty(WarningsOf(FakeCluster.Led("n1", 5) with { Policy = PromotionPolicy.Automatic }, Limited));

    private static string[] WarningsOf(ElectionStatus election, PromotionPolicy next) =>
        [.. PolicyChange.Warnings([new PolicyChange(election, next)])];
}
