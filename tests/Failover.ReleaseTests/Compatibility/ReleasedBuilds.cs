using System.Text.Json;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>Builds earlier releases from git history. The results are cached in the build output.</summary>
internal static class ReleasedBuilds
{
    private const string Member = "Failover.CompatibilityTests.Member";

    /// <summary>Skips the build checks, which ran at release time.</summary>
    private static readonly string[] Options = ["-c", "Release", "-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false"];

    /// <summary>The member program and the packages share a checkout, so that the libraries are compiled only once.</summary>
    private static readonly SemaphoreSlim Gate = new(1);

    /// <summary>Returns the path of the member program, built against a release.</summary>
    public static async Task<string> BuildMemberAsync(string commit)
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "tests", "Programs", Member)).Order(StringComparer.Ordinal).ToArray();
        var sources = string.Concat(files.Select(file => $"== {Path.GetFileName(file)}\n{File.ReadAllText(file)}"));
        await BuildOnceAsync(commit, "made-of", sources, checkout =>
        {
            var project = Directory.CreateDirectory(Path.Combine(checkout, "tests", "Programs", Member)).FullName;
            foreach (var file in files)
            {
                File.Copy(file, Path.Combine(project, Path.GetFileName(file)), overwrite: true);
            }

            return DotNet.RunAsync(checkout, ["build", project, .. Options]);
        });
        return Path.Combine(CheckoutOf(commit), "artifacts", "bin", Member, "release", $"{Member}.dll");
    }

    /// <summary>Packs the libraries of a release, and returns the folder of the packages.</summary>
    public static async Task<string> PackAsync(string commit, string version, IEnumerable<string> libraries)
    {
        var packages = Path.Combine(CheckoutOf(commit), "packages");

        // Windows needs the spelling of the solution.
        var projects = libraries.Select(library => $@"src\{library}\{library}.csproj");
        var filter = JsonSerializer.Serialize(new { solution = new { path = "Failover.sln", projects } });
        await BuildOnceAsync(commit, $"packed-{version}", filter, async checkout =>
        {
            await File.WriteAllTextAsync(Path.Combine(checkout, "Libraries.slnf"), filter);
            await DotNet.RunAsync(checkout, ["pack", "Libraries.slnf", "-o", packages, $"-p:Version={version}", .. Options]);
        });
        return packages;
    }

    private static string CheckoutOf(string commit) => Path.Combine(Repository.Root, "artifacts", "released", commit);

    /// <summary>Runs a build in the release's checkout, unless the stamp file shows that it has succeeded with the same inputs.</summary>
    private static async Task BuildOnceAsync(string commit, string stampName, string inputs, Func<string, Task> buildAsync)
    {
        Requires.Sdk("the build of an earlier release");
        var checkout = CheckoutOf(commit);
        var stamp = Path.Combine(checkout, stampName);
        await Gate.WaitAsync();
        try
        {
            if (!Directory.Exists(checkout))
            {
                await ReleasedSources.CheckOutAsync(Repository.Root, commit, checkout);
            }

            if (!File.Exists(stamp) || await File.ReadAllTextAsync(stamp) != inputs)
            {
                await buildAsync(checkout);
                await File.WriteAllTextAsync(stamp, inputs);
            }
        }
        finally
        {
            Gate.Release();
        }
    }
}
