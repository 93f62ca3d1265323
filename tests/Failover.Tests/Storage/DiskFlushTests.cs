using Failover.Fencing;
using Failover.Storage;
using Microsoft.Win32.SafeHandles;

namespace Failover.Tests.Storage;

/// <summary>Rule 10: a failed flush is an error. BannedSymbols.txt keeps all code away from the methods that ignore it.</summary>
public sealed class DiskFlushTests : IDisposable
{
    private readonly TempDirectory _root = new();

    public void Dispose() => _root.Dispose();

    [Fact]
    public void A_failed_fsync_is_reported_as_an_error_of_the_operating_system()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no fsync.");
        using var notOpen = new SafeFileHandle(int.MaxValue, ownsHandle: false);

        var error = Assert.Throws<IOException>(() => DiskFlush.File(notOpen, "/data/member.new"));

        Assert.StartsWith("/data/member.new could not be flushed to disk: ", error.Message, StringComparison.Ordinal);
        Assert.True(StorageErrors.IsSystemError(error));
        Assert.True(StorageErrors.IsSystemError(Assert.Throws<IOException>(() => DiskFlush.Directory(_root.PathOf("missing")))));
    }

    [Fact]
    public void A_special_file_that_cannot_be_flushed_is_not_an_error()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The error number depends on the system.");
        using var file = File.OpenHandle("/dev/null", FileMode.Open, FileAccess.Write, FileShare.ReadWrite);

        Assert.Null(Record.Exception(() => DiskFlush.File(file, "/dev/null")));
    }

    [Fact]
    public void A_directory_is_created_with_its_missing_parents()
    {
        var path = _root.PathOf("shop", "n1") + Path.DirectorySeparatorChar;

        DurableFile.CreateDirectory(path);

        Assert.True(Directory.Exists(path));
    }

    [Fact]
    public async Task A_fence_does_not_keep_a_term_whose_flush_failed()
    {
        var (path, token) = (_root.PathOf("fence"), TestContext.Current.CancellationToken);
        using (var file = (FileStream)await FileFence.EnterAsync(path, 7, token))
        {
            Assert.Throws<IOException>(() => FileFence.Raise(file, 7, 8, _ => throw new IOException("Input/output error")));
        }

        Assert.Equal(7, (await Assert.ThrowsAsync<StaleTermException>(() => FileFence.EnterAsync(path, 6, token))).HighestTerm);
    }
}
