namespace Failover.Tests.Storage;

/// <summary>An operating system error on the data directory is reported with the path, the reason and the setting.</summary>
public sealed class UnusableDirectoryTests : IAsyncDisposable
{
    private readonly RaftTestCluster _cluster = new(1);

    private string Root => _cluster.Root;

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public Task A_file_in_place_of_the_directory_is_reported()
    {
        File.WriteAllText(Path.Combine(Root, "file"), "");
        return AssertRejectedAsync(Path.Combine(Root, "file"), "file");
    }

    [Fact]
    public Task A_file_in_place_of_a_parent_directory_is_reported()
    {
        File.WriteAllText(Path.Combine(Root, "file"), "");
        return AssertRejectedAsync(Path.Combine(Root, "file", "n1"), "file");
    }

    [Fact]
    public Task A_name_that_is_too_long_is_reported() =>
        AssertRejectedAsync(Path.Combine(Root, new string('n', 300)), OperatingSystem.IsWindows() ? "nnn" : "too long");

    [Theory]
    [InlineData("lock")]
    [InlineData("lock.holder")]
    [InlineData("member")]
    public Task A_file_without_permission_is_reported(string name)
    {
        // Provokes the same error as a missing permission, which cannot be set up if the test runs as root.
        var directory = Path.Combine(Root, "n1");
        Directory.CreateDirectory(Path.Combine(directory, name));
        return AssertRejectedAsync(directory, Path.Combine(directory, name));
    }

    [Theory]
    [InlineData("progress.new")]
    [InlineData("member.new")]
    public Task A_full_disk_is_reported(string name)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "/dev/full is a file of Linux.");
        var directory = Path.Combine(Root, "n1");
        Directory.CreateDirectory(directory);
        File.CreateSymbolicLink(Path.Combine(directory, name), "/dev/full");
        return AssertRejectedAsync(directory, "space");
    }

    [Fact]
    public Task A_nearly_full_disk_is_reported() => AssertRejectedAsync(Path.Combine(Root, "n1"), "its disk has 3 KiB left", _ => 3 * 1024);

    private async Task AssertRejectedAsync(string directory, string reason, Func<string, long>? freeSpace = null)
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
