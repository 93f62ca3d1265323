using Failover.Elections;
using Failover.Membership;
using Failover.Operations;

namespace Failover.Tests.Membership;

/// <summary>What a recovery reads from a data directory.</summary>
public sealed class StoredStateTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Uncommitted_entries_are_read_without_changing_the_directory_although_a_snapshot_is_due()
    {
        await WriteAsync();
        var before = DirectoryDigest.Of(_directory.FullName);

        // Left by a crash during an earlier attempt.
        Directory.CreateDirectory(_directory.PathOf("recover.copy"));
        await File.WriteAllTextAsync(Path.Combine(_directory.PathOf("recover.copy"), "rejoin"), "", TestContext.Current.CancellationToken);
        var stored = await ReadAsync();

        Assert.Equal(3, stored.State.Index);
        Assert.Equal(before, DirectoryDigest.Of(_directory.FullName));
    }

    [Fact]
    public async Task An_error_names_the_original_file()
    {
        await WriteAsync();
        File.Delete(_directory.PathOf("progress"));

        var error = await Assert.ThrowsAsync<DataDirectoryException>(ReadAsync);

        Assert.Equal((_directory.FullName, _directory.PathOf("progress")), (error.Directory, error.FilePath));
        Assert.StartsWith(error.FilePath, error.Message, StringComparison.Ordinal);
    }

    private Task WriteAsync() => StoredLog.WriteAsync(
        StoredLog.SettingsOf(_directory.FullName, "n1", "n2", "n3"),
        committed: 1,
        [.. Enumerable.Range(1, 3).Select(key => new Command.ClearPause("billing", new OperatorNote("ann", "planned", $"k{key}")))]);

    private Task<StoredState> ReadAsync() => StoredState.ReadCopyAsync(
        StoredLog.SettingsOf(_directory.FullName, "n1", "n2", "n3") with { EntriesPerSnapshot = 2 },
        VoterList.First,
        _directory.PathOf("recover.copy"),
        TimeProvider.System,
        TestContext.Current.CancellationToken);
}
