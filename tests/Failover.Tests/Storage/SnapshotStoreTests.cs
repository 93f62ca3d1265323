using System.Buffers;
using Failover.Storage;

namespace Failover.Tests.Storage;

public sealed class SnapshotStoreTests
{
    [Fact]
    public void A_snapshot_that_a_crash_left_unfinished_is_deleted_and_the_previous_one_is_loaded()
    {
        using var directory = new TempDirectory();
        var store = new SnapshotStore(directory.FullName);
        store.Save(new(10, 1), new ReadOnlySequence<byte>([1, 2, 3]));
        var unfinished = directory.PathOf($"00000000000000000020{SnapshotStore.Extension}.new");
        File.WriteAllText(unfinished, "half");

        var loaded = Assert.NotNull(store.LoadNewest());

        Assert.Equal([1, 2, 3], loaded.State.ToArray());
        Assert.False(File.Exists(unfinished));
    }
}
