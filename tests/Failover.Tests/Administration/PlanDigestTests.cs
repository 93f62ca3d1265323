using Failover.Administration;
using Failover.Operations;

namespace Failover.Tests.Administration;

/// <summary>What the digest of a plan depends on, and which difference a comparison names.</summary>
public sealed class PlanDigestTests
{
    private static readonly PlannedMove Orders = new(new BalanceMove("orders", 4, "w1", "w2"), PolicyRevision: 1, Approvals: 2);
    private static readonly PlannedMove Billing = new(new BalanceMove("billing", 7, "w1", "w3"), PolicyRevision: 3, Approvals: 2);
    private static readonly PromotionPolicy Policy = new() { Name = PromotionPolicy.OperatorApprovedName, Approvals = 2 };
    private static readonly PlannedGroup Tenants = new("tenant", Policy, ["w2", "w3"]);

    private static readonly Dictionary<string, (PlannedMove[] Moves, PlanDifference Expected)> Plans = new()
    {
        ["another order"] = ([Billing, Orders], PlanDifference.None),
        ["a move that has begun"] = ([Orders with { HasBegun = true }, Billing], PlanDifference.None),
        ["a further move that needs no approval"] = ([Orders, Billing, Renamed("jobs") with { Approvals = 0 }], PlanDifference.None),
        ["a further key of a group"] = ([Orders, Billing, Renamed("tenant~a") with { GroupDigest = "0" }], PlanDifference.None),
        ["a further election"] = ([Orders, Billing, Renamed("jobs")], PlanDifference.Elections),
        ["a missing election"] = ([Orders], PlanDifference.Elections),
        ["another term"] = ([Orders with { Move = Orders.Move with { Term = 5 } }, Billing], PlanDifference.Elections),
        ["another policy revision"] = ([Orders with { PolicyRevision = 2 }, Billing], PlanDifference.Policy),
        ["another successor"] = ([Orders with { Move = Orders.Move with { To = "w3" } }, Billing], PlanDifference.Successors),
    };

    private static readonly Dictionary<string, (PlannedGroup Group, PlanDifference Expected)> Groups = new()
    {
        ["the same group"] = (Tenants with { Successors = ["w2", "w3"] }, PlanDifference.None),
        ["a further successor"] = (Tenants with { Successors = ["w2", "w3", "w4"] }, PlanDifference.Successors),
        ["another policy"] = (Tenants with { Policy = Policy with { Approvals = 3 } }, PlanDifference.Policy),
        ["another group"] = (Tenants with { Group = "shard" }, PlanDifference.Policy),
    };

    public static TheoryData<string> PlanChanges => [.. Plans.Keys];

    public static TheoryData<string> GroupChanges => [.. Groups.Keys];

    [Theory]
    [MemberData(nameof(PlanChanges))]
    public void The_named_part_covers_elections_terms_policies_and_successors(string change)
    {
        var approved = new PlanDigest(PlanDigest.OfNamed([Orders, Billing]), []);

        Assert.Equal(Plans[change].Expected, approved.CompareNamed(PlanDigest.OfNamed(Plans[change].Moves)));
    }

    [Theory]
    [MemberData(nameof(GroupChanges))]
    public void The_part_of_a_group_covers_its_policy_and_successors(string change)
    {
        var approved = new PlanDigest(PlanDigest.OfNamed([]), [PlanDigest.OfGroup(Tenants)]);

        Assert.Equal(Groups[change].Expected, approved.CompareGroup(PlanDigest.OfGroup(Groups[change].Group)));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(32, 32)]
    [InlineData(33, 32)]
    public void The_text_has_every_group_and_the_short_text_at_most_32(int groups, int groupsInShortText)
    {
        string[] parts = [.. Enumerable.Range(0, groups).Select(index => PlanDigest.OfGroup(Tenants with { Group = $"g{index}" }))];
        var digest = new PlanDigest(PlanDigest.OfNamed([Orders]), parts);

        Assert.Equal(digest.Named, PlanDigest.Parse(digest.ShortText).Named);
        Assert.Equal(parts, PlanDigest.Parse(digest.Text).Groups);
        Assert.Equal(parts[..groupsInShortText], PlanDigest.Parse(digest.ShortText).Groups);
    }

    /// <summary>Members of different releases compare their digests.</summary>
    [Fact]
    public void The_named_part_does_not_change_between_releases() => Assert.Equal("ae6e290afed6325e83c8de0f", PlanDigest.OfNamed([Orders, Billing]));

    private static PlannedMove Renamed(string election) => Orders with { Move = Orders.Move with { Election = election } };
}
