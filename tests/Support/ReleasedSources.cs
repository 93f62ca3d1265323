using System.ComponentModel;
using System.Diagnostics;
using System.Formats.Tar;

namespace Failover.TestSupport;

/// <summary>The repository's files as they were released: from its own history.</summary>
internal static class ReleasedSources
{
    /// <summary>Puts files of a commit into a new directory, all of them or none. Skips the test where git or the history is missing.</summary>
    /// <param name="repository">The repository's directory.</param>
    /// <param name="commit">The whole hash of the release's commit.</param>
    /// <param name="directory">The directory to make.</param>
    /// <param name="paths">Which files and folders; all by default.</param>
    public static async Task CheckOutAsync(string repository, string commit, string directory, params string[] paths)
    {
        var partial = $"{directory}.{Environment.ProcessId}";
        Directory.CreateDirectory(partial);
        var archive = Path.Combine(partial, "archive.tar");
        if (await RunGitAsync(repository, ["archive", "--output", archive, commit, .. paths]) is { } problem)
        {
            Directory.Delete(partial, recursive: true);
            Assert.Skip($"needs git and the commit {commit} of the repository's history: {problem}");
        }

        await TarFile.ExtractToDirectoryAsync(archive, partial, overwriteFiles: false);
        File.Delete(archive);
        Directory.Move(partial, directory);
    }

    /// <summary>Returns null, or what kept git from doing it.</summary>
    private static async Task<string?> RunGitAsync(string repository, string[] arguments)
    {
        try
        {
            using var git = Process.Start(new ProcessStartInfo("git", arguments) { WorkingDirectory = repository, RedirectStandardError = true })!;
            var error = await git.StandardError.ReadToEndAsync();
            await git.WaitForExitAsync();
            return git.ExitCode == 0 ? null : error.Trim();
        }
        catch (Win32Exception error)
        {
            return error.Message;
        }
    }
}
