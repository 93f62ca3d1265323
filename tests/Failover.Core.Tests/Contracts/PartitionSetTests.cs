namespace Failover.Core.Tests.Contracts;

public sealed class PartitionSetTests
{
    /// <summary>The indexes come from the Python expression in docs/guides/partitions.md.</summary>
    [Theory]
    [InlineData("customer-42", 16, 5)]
    [InlineData("Customer-42", 16, 2)]
    [InlineData("", 1000, 652)]
    [InlineData("Zürich", 1024, 565)]
    [InlineData("東京", 7, 5)]
    public void The_hash_is_the_documented_one(string key, int count, int index)
    {
        var set = new PartitionSet("orders", count);

        Assert.Equal($"orders.{index}", set.GetPartition(key).Election);
        Assert.Equal(set[index], Assert.Single(set.Partitions, partition => partition.Contains(key)));
    }

    [Theory]
    [InlineData("orders", 0, "Use 1 to 1024")]
    [InlineData("orders", -1, "Use 1 to 1024")]
    [InlineData("orders", 1_000_000, "Use 1 to 1024")]
    [InlineData("", 4, "not a valid name")]
    [InlineData("orders/eu", 4, "not a valid name")]
    public void An_invalid_name_or_count_is_rejected(string name, int count, string message) =>
        Assert.Contains(message, Assert.Throws<ArgumentException>(() => new PartitionSet(name, count)).Message, StringComparison.Ordinal);
}
