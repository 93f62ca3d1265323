using System.ComponentModel;
using System.Diagnostics;
using System.Formats.Tar;
using System.Xml.Linq;

namespace Failover.TestSupport;

/// <summary>Checks out the sources of a release from the repository's history, for the current version of .NET.</summary>
internal static class ReleasedSources
{
    private const string BuildProperties = "Directory.Build.props";

    /// <summary>
    /// Atomically extracts the given paths (by default, all) of a commit, identified by its full hash, into a new directory. Skips the test
    /// if git or the history is missing, except in CI, where a skip would hide that compatibility was not tested.
    /// </summary>
    public static async Task CheckOutAsync(string repository, string commit, string directory, params string[] paths)
    {
        var partial = $"{directory}.{Environment.ProcessId}";
        Directory.CreateDirectory(partial);
        var archive = Path.Combine(partial, "archive.tar");
        if (await RunGitAsync(repository, ["archive", "--output", archive, commit, .. paths]) is { } problem)
        {
            Directory.Delete(partial, recursive: true);
            var reason = $"needs git and the commit {commit} of the repository's history (try 'git fetch --unshallow'): {problem}";
            Assert.False(string.Equals(Environment.GetEnvironmentVariable("CI"), "true", StringComparison.OrdinalIgnoreCase), reason);
            Assert.Skip(reason);
        }

        await TarFile.ExtractToDirectoryAsync(archive, partial, overwriteFiles: false);
        File.Delete(archive);
        Retarget(repository, partial);
        Directory.Move(partial, directory);
    }

    /// <summary>
    /// Moves a release to the current SDK and target framework, because the machine may have no other. Package validation also compares
    /// only assemblies for compatible frameworks.
    /// </summary>
    private static void Retarget(string repository, string checkout)
    {
        File.Copy(Path.Combine(repository, "global.json"), Path.Combine(checkout, "global.json"), overwrite: true);

        var framework = XElement.Load(Path.Combine(repository, BuildProperties)).Descendants("TargetFramework").Single().Value;
        var properties = XElement.Load(Path.Combine(checkout, BuildProperties));
        properties.Descendants("TargetFramework").Single().Value = framework;
        properties.Save(Path.Combine(checkout, BuildProperties));
    }

    /// <summary>Returns null on success, or else the error.</summary>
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
