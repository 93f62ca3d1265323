using System.Runtime.ExceptionServices;
using Failover.Storage;

namespace Failover.Tests.Storage;

/// <summary>Another program that briefly opens a file does not stop a member.</summary>
public sealed class BusyFilesTests
{
    private static readonly TimeSpan None = TimeSpan.Zero;

    [Fact]
    public void A_transient_error_is_retried()
    {
        var attempts = 0;

        BusyFiles.Retry(
            () =>
            {
                if (++attempts < 5)
                {
                    throw new IOException("in use");
                }
            },
            _ => true,
            None);

        Assert.Equal(5, attempts);
    }

    [Fact]
    public void A_persistent_error_is_eventually_thrown()
    {
        var attempts = 0;

        var error = Assert.Throws<IOException>(() => BusyFiles.Retry(() => throw new IOException($"in use {++attempts}"), _ => true, None));

        Assert.Equal($"in use {attempts}", error.Message);
        Assert.InRange(attempts, 2, 100);
    }

    [Fact]
    public void Any_other_error_is_thrown_at_once()
    {
        var attempts = 0;

        Assert.Throws<IOException>(() => BusyFiles.Retry(() => throw new IOException($"no space {++attempts}"), _ => false, None));

        Assert.Equal(1, attempts);
    }

    [Theory]
    [InlineData("data")]
    [InlineData("metadata")]
    public async Task An_entry_is_committed_although_another_program_has_a_log_page_open_for_a_moment(string folder)
    {
        await using var cluster = await RaftTestCluster.StartAsync(1);
        await cluster.ProposeAsync("a");
        var (member, page) = (cluster.Member("m1"), Path.Combine(cluster.SettingsOf("m1").DataDirectory, "raft", folder, "0"));
        using var scanner = File.OpenHandle(page, FileMode.Open, FileAccess.Read, OperatingSystem.IsWindows() ? FileShare.Read : FileShare.None);
        AppDomain.CurrentDomain.FirstChanceException += CloseOnceInTheWay;
        try
        {
            await member.ProposeAsync("b");
        }
        finally
        {
            AppDomain.CurrentDomain.FirstChanceException -= CloseOnceInTheWay;
        }

        Assert.True(scanner.IsClosed);
        Assert.Equal(["a", "b"], member.Machine.Entries);
        Assert.Null(member.Observer.Failure);

        void CloseOnceInTheWay(object? sender, FirstChanceExceptionEventArgs thrown)
        {
            if (thrown.Exception is IOException error && error.Message.Contains(page, StringComparison.Ordinal))
            {
                scanner.Dispose();
            }
        }
    }

    [Fact]
    public void A_file_that_another_program_reads_for_a_moment_is_replaced()
    {
        Assert.SkipUnless(OperatingSystem.IsWindows(), "Other systems replace a file whoever has it open.");
        var path = Path.Combine(Directory.CreateTempSubdirectory("failover-busy-").FullName, "member");
        File.WriteAllText(path, "old");
        var scanner = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read);
        using var closing = new Timer(_ => scanner.Dispose(), null, TimeSpan.FromMilliseconds(300), Timeout.InfiniteTimeSpan);

        DurableFile.Replace(path, "new"u8);

        Assert.Equal("new", File.ReadAllText(path));
        Directory.Delete(Path.GetDirectoryName(path)!, recursive: true);
    }
}
