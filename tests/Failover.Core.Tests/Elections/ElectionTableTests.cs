namespace Failover.Core.Tests.Elections;

/// <summary>Readers of the state examine only the elections that a table lists as changed.</summary>
public sealed class ElectionTableTests
{
    private int _changes;

    [Fact]
    public void A_group_exists_while_it_has_an_election()
    {
        ElectionState first = new() { Name = "tenant~a" }, second = new() { Name = "tenant~b" };
        var table = ElectionTable.Of([first]).With(second, first, second).Without("tenant~unknown").Without(first.Name);

        Assert.Equal((true, false), (table.HasGroup("Tenant"), table.HasGroup("tenant~b")));
        Assert.False(table.Without(second.Name).HasGroup("tenant"));
    }

    [Fact]
    public void A_change_lists_only_the_changed_election()
    {
        var before = ElectionTable.Of(Enumerable.Range(0, 100).Select(Election));

        Assert.Empty(before.FindChanged(before));
        Assert.Equal(["e7"], before.With(Election(7)).FindChanged(before));
        Assert.Equal(["e100", "e7"], before.With(Election(7)).FindChanged(before.With(Election(100))).Order(StringComparer.Ordinal));
    }

    /// <summary>Tables branch as they do during planning, and change often enough to reset their journals.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_difference_between_any_two_tables_is_correct(int seed)
    {
        var random = new Random(seed);
        List<ElectionTable> tables = [ElectionTable.Empty];
        while (tables.Count < 2_000)
        {
            var table = OneOfLast(3).With(Election(random.Next(20)), Election(random.Next(20)));
            var other = OneOfLast(30);
            var differing = table.Keys.Union(other.Keys).Where(name => !ReferenceEquals(table.GetValueOrDefault(name), other.GetValueOrDefault(name)));

            Assert.Equal(differing.ToHashSet(), table.FindChanged(other));
            Assert.Equal(differing.ToHashSet(), other.FindChanged(table));
            tables.Add(table);
        }

        ElectionTable OneOfLast(int count) => tables[^(1 + random.Next(Math.Min(count, tables.Count)))];
    }

    private ElectionState Election(int number) => new() { Name = $"e{number}", Term = ++_changes };
}
