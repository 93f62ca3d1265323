using Failover.Chaos.Plans;

namespace Failover.Chaos.Tests;

public sealed class FaultPlanTests
{
    private static readonly FaultKind[] Kinds = Enum.GetValues<FaultKind>();
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    [Fact]
    public void The_seed_determines_the_plan()
    {
        Assert.Equal(Plan(7, 100), Plan(7, 100));
        Assert.NotEqual(Plan(7, 100), Plan(8, 100));
    }

    [Fact]
    public void Each_kind_occurs_once_before_any_repeats()
    {
        var plan = Plan(7, 2 * Kinds.Length);

        Assert.Equal(Kinds, plan.Take(Kinds.Length).Select(fault => fault.Kind).Order());
        Assert.Equal(Kinds, plan.Skip(Kinds.Length).Select(fault => fault.Kind).Order());
        Assert.Equal(Enumerable.Range(1, plan.Count), plan.Select(fault => fault.Number));
    }

    [Fact]
    public void Faults_last_from_a_tenth_of_a_lease_to_five()
    {
        var lengths = Plan(7, 1_000).Select(fault => fault.Length / Lease).ToList();

        Assert.All(lengths, length => Assert.InRange(length, 0.1, 5));
        Assert.Contains(lengths, length => length < 0.2);
        Assert.Contains(lengths, length => length > 4);
    }

    [Fact]
    public void A_short_round_has_short_faults()
    {
        var maxLength = TimeSpan.FromSeconds(3);

        Assert.Equal(maxLength, FaultPlan.Draw(7, Kinds, Lease, maxLength).Take(100).Max(fault => fault.Length));
    }

    [Fact]
    public void Every_kind_belongs_to_a_group() => Assert.All(Kinds, kind => Assert.NotEmpty(FaultCatalog.GroupsOf(kind)));

    private static List<Fault> Plan(int seed, int length) => [.. FaultPlan.Draw(seed, Kinds, Lease, TimeSpan.MaxValue).Take(length)];
}
