namespace Failover.ReleaseTests.Compatibility;

/// <summary>The member program, built against a released version of the library.</summary>
internal static class ReleasedMember
{
    private const string Project = "Failover.CompatibilityTests.Member";

    /// <summary>
    /// Returns the path of a release's program, and builds it if necessary. The result is cached in the build output with a record of
    /// its inputs.
    /// </summary>
    public static async Task<string> BuildAsync(string commit)
    {
        var checkout = Path.Combine(Repository.Root, "artifacts", "released", commit);
        var program = Path.Combine(checkout, "artifacts", "bin", Project, "release", $"{Project}.dll");
        var madeOf = Path.Combine(checkout, "made-of");
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "tests", "Programs", Project)).Order(StringComparer.Ordinal).ToArray();
        var sources = string.Concat(files.Select(file => $"== {Path.GetFileName(file)}\n{File.ReadAllText(file)}"));
        if (File.Exists(madeOf) && await File.ReadAllTextAsync(madeOf) == sources)
        {
            return program;
        }

        if (!Directory.Exists(checkout))
        {
            await ReleasedSources.CheckOutAsync(Repository.Root, commit, checkout);
        }

        var project = Directory.CreateDirectory(Path.Combine(checkout, "tests", "Programs", Project)).FullName;
        foreach (var file in files)
        {
            File.Copy(file, Path.Combine(project, Path.GetFileName(file)), overwrite: true);
        }

        // Skip the build checks, which ran at release time.
        await DotNet.RunAsync(checkout, "build", project, "-c", "Release", "-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false");
        await File.WriteAllTextAsync(madeOf, sources);
        return program;
    }
}
