namespace Failover.Core.Tests.Elections;

/// <summary>Whoever follows the state looks only at the elections that a table names as changed.</summary>
public sealed class ElectionTableTests
{
    private int _changes;

    [Fact]
    public void A_change_names_no_other_election()
    {
        var before = ElectionTable.Of(Enumerable.Range(0, 100).Select(Election));

        Assert.Empty(before.FindChanged(before));
        Assert.Equal(["e7"], before.With(Election(7)).FindChanged(before));
        Assert.Equal(["e100", "e7"], before.With(Election(7)).FindChanged(before.With(Election(100))).Order(StringComparer.Ordinal));
    }

    /// <summary>Tables branch as plans do, and change so often that their journals begin anew.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Any_two_tables_know_how_they_differ(int seed)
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
