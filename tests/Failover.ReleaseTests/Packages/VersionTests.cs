using System.Text.Json;

namespace Failover.ReleaseTests.Packages;

/// <summary>Tests that versions increase with the commit history, wherever the packages are built.</summary>
public sealed class VersionTests : IDisposable
{
    private static readonly DateTimeOffset Zero = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TempDirectory _directory = new();

    private string Origin => _directory.PathOf("repository");

    [Fact]
    public async Task The_version_uses_the_commit_time_even_in_a_shallow_clone()
    {
        await CommitAsync("first", Zero.AddSeconds(1_000));
        await CommitAsync("second", Zero.AddSeconds(2_000));
        await GitAsync(_directory.FullName, "clone", "--quiet", "--depth", "1", new Uri(Origin).AbsoluteUri, "clone");

        Assert.Equal(2_000, await ReadAsync("repository"));
        Assert.Equal(2_000, await ReadAsync("clone"));
    }

    [Fact]
    public async Task The_version_uses_the_current_time_with_local_changes_or_without_history()
    {
        await CommitAsync("first", Zero.AddSeconds(1_000));
        await File.WriteAllTextAsync(Path.Combine(Origin, "first"), "changed", TestContext.Current.CancellationToken);
        var copy = Directory.CreateDirectory(_directory.PathOf("copy")).FullName;
        File.Copy(Path.Combine(Origin, "Version.proj"), Path.Combine(copy, "Version.proj"));

        var before = Math.Floor((TimeProvider.System.GetUtcNow() - Zero).TotalSeconds);
        Assert.True(await ReadAsync("repository") >= before);
        Assert.True(await ReadAsync("copy") >= before);
    }

    public void Dispose() => _directory.Dispose();

    private async Task CommitAsync(string file, DateTimeOffset time)
    {
        if (!Directory.Exists(Origin))
        {
            Directory.CreateDirectory(Origin);
            await GitAsync(Origin, "init", "--quiet");
            File.Copy(Path.Combine(Repository.Root, "src", "Version.proj"), Path.Combine(Origin, "Version.proj"));
        }

        await File.WriteAllTextAsync(Path.Combine(Origin, file), file, TestContext.Current.CancellationToken);
        await GitAsync(Origin, "add", ".");

        // The version uses the committer date, which increases, and not the author date.
        await DotNet.RunProgramAsync(
            "git",
            Origin,
            ["-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--quiet", "-m", file],
            ("GIT_COMMITTER_DATE", $"{time.ToUnixTimeSeconds()} +0000"));
    }

    private async Task<long> ReadAsync(string folder)
    {
        const string Target = "GetVersionNumber";
        using var result = JsonDocument.Parse(await DotNet.RunAsync(_directory.PathOf(folder), "msbuild", "Version.proj", $"-t:{Target}", $"-getTargetResult:{Target}"));
        var number = result.RootElement.GetProperty("TargetResults").GetProperty(Target).GetProperty("Items")[0].GetProperty("Identity").GetString()!;
        return long.Parse(number, System.Globalization.CultureInfo.InvariantCulture);
    }

    private static Task<string> GitAsync(string folder, params string[] arguments) => DotNet.RunProgramAsync("git", folder, arguments);
}
