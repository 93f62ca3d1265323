namespace Failover.ReleaseTests.Compatibility;

/// <summary>The member program, built with the library as it was released.</summary>
internal static class ReleasedMember
{
    private const string Project = "Failover.CompatibilityTests.Member";

    /// <summary>Returns the path of a release's program. It is built where that has not been done: the result is kept among the build's output, with what it was made of.</summary>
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

        // The rules of the build were checked when it was released.
        await DotNet.RunAsync(checkout, "build", project, "-c", "Release", "-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false");
        await File.WriteAllTextAsync(madeOf, sources);
        return program;
    }
}
