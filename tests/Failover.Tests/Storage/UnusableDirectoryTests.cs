namespace Failover.Tests.Storage;

/// <summary>Whatever the operating system has against the data directory is said with its path, the system's reason and the setting.</summary>
public sealed class UnusableDirectoryTests : IAsyncDisposable
{
    private readonly RaftTestCluster _cluster = new(1);

    private string Root => _cluster.Root;

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public Task A_file_where_the_directory_would_be()
    {
        File.WriteAllText(Path.Combine(Root, "file"), "");
        return AssertRefusedAsync(Path.Combine(Root, "file"), "file");
    }

    [Fact]
    public Task A_file_where_a_folder_above_it_would_be()
    {
        File.WriteAllText(Path.Combine(Root, "file"), "");
        return AssertRefusedAsync(Path.Combine(Root, "file", "n1"), "file");
    }

    [Fact]
    public Task A_name_that_is_too_long() => AssertRefusedAsync(Path.Combine(Root, new string('n', 300)), "too long");

    [Theory]
    [InlineData("lock")]
    [InlineData("lock.holder")]
    [InlineData("member")]
    public Task A_file_that_may_not_be_opened(string name)
    {
        // The system answers as it does for a file without permission, which does not exist for a test that runs as root.
        var directory = Path.Combine(Root, "n1");
        Directory.CreateDirectory(Path.Combine(directory, name));
        return AssertRefusedAsync(directory, Path.Combine(directory, name));
    }

    [Theory]
    [InlineData("progress.new")]
    [InlineData("member.new")]
    public Task A_full_disk(string name)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "/dev/full is a file of Linux.");
        var directory = Path.Combine(Root, "n1");
        Directory.CreateDirectory(directory);
        File.CreateSymbolicLink(Path.Combine(directory, name), "/dev/full");
        return AssertRefusedAsync(directory, "space");
    }

    [Fact]
    public Task A_disk_with_hardly_any_room() => AssertRefusedAsync(Path.Combine(Root, "n1"), "its disk has 3 KiB left", _ => 3 * 1024);

    private async Task AssertRefusedAsync(string directory, string reason, Func<string, long>? freeSpace = null)
    {
        var error = await Assert.ThrowsAsync<DataDirectoryException>(() => OpenAsync(directory, freeSpace));
        Assert.Equal(directory, error.Directory);
        Assert.StartsWith($"The data directory {directory} cannot be used: ", error.Message, StringComparison.Ordinal);
        Assert.Contains(reason, error.Message[error.Message.IndexOf("used: ", StringComparison.Ordinal)..], StringComparison.Ordinal);
        Assert.Contains("set Failover:DataDirectory to", error.Message, StringComparison.Ordinal);
    }

    private async Task OpenAsync(string directory, Func<string, long>? freeSpace)
    {
        await using var member = new RaftTestMember(_cluster, _cluster.SettingsOf("m1") with { DataDirectory = directory }, freeSpace: freeSpace);
        await member.Log.StartAsync(TestContext.Current.CancellationToken);
    }
}
