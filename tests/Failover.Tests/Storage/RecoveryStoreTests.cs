using Failover.Storage;

namespace Failover.Tests.Storage;

/// <summary>A recovery can discard committed changes, so doubtful files must stop the start.</summary>
public sealed class RecoveryStoreTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    private DirectoryFiles Files => new(_directory.FullName);

    private RecoveryStore Store => new(_directory.FullName);

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void A_request_with_an_invalid_option_fails_and_is_kept()
    {
        File.WriteAllText(Files.Recover, "fire\nminimum-term: 5,000\n");

        var error = Assert.Throws<DataDirectoryException>(Store.FindRequest);

        Assert.StartsWith($"{Files.Recover}: 'minimum-term' must be", error.Message, StringComparison.Ordinal);
        Assert.True(File.Exists(Files.Recover));
    }

    [Fact]
    public void A_rejected_request_is_not_repeated_even_after_an_earlier_rejection()
    {
        File.WriteAllText(Files.RejectedRecovery, "first");
        File.WriteAllText(Files.Recover, "second");

        var error = Store.Reject("A peer responds.");

        Assert.Contains("was rejected. A peer responds.", error.Message, StringComparison.Ordinal);
        Assert.Null(Store.FindRequest());
        Assert.Equal("second", File.ReadAllText(Files.RejectedRecovery));
    }

    [Fact]
    public void A_damaged_record_of_an_abandoned_history_does_not_count_as_absent()
    {
        File.WriteAllText(Files.Abandoned, "damaged");

        var error = Assert.Throws<DataDirectoryException>(() => Store.FindAbandonment());

        Assert.Contains("does not match its checksum", error.Message, StringComparison.Ordinal);
    }
}
