using System.Text.RegularExpressions;

namespace Failover.ReleaseTests.Packages;

/// <summary>Our packages, made once for all tests by the command that the manual shows, and projects that use them as a user's would.</summary>
[CollectionDefinition]
public sealed partial class PackedFeed : ICollectionFixture<PackedFeed>, IAsyncLifetime
{
    private readonly TempDirectory _directory = new();

    /// <summary>Where the repository is, as far as the packages know: otherwise git tells them.</summary>
    public const string Address = "https://git.example/team/failover";

    /// <summary>The packages that are libraries.</summary>
    public static IReadOnlyList<string> Libraries { get; } = ["Failover.Core", "Failover", "Failover.AspNetCore", "Failover.Testing"];

    /// <summary>Where this machine keeps the packages that it has restored.</summary>
    public static string MachinePackages { get; } =
        Environment.GetEnvironmentVariable("NUGET_PACKAGES")
        ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");

    /// <summary>The folder of the packages.</summary>
    public string Feed => _directory.PathOf("feed");

    /// <summary>The version of all packages.</summary>
    public string Version { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        // Into a folder of its own: other test projects use the repository's build output at the same time. The rules of the build are checked there.
        // The whole solution makes the same packages, and takes longer.
        var projects = OptIn.IsSet(OptIn.MoreCases) ? "Failover.sln" : Path.Combine("src", "Packages.slnf");
        await DotNet.RunAsync(
            Repository.Root, "pack", projects, "-c", "Release", "-o", Feed, $"-p:ArtifactsPath={_directory.PathOf("artifacts")}", "-p:RunAnalyzers=false",
            $"-p:PrivateRepositoryUrl={Address}.git");
        Version = PackedVersion().Match(Directory.EnumerateFiles(Feed, "Failover.Core.*.nupkg").Single()).Groups[1].Value;
    }

    /// <summary>Writes a new project that uses the packages, and returns its folder.</summary>
    public string CreateConsumer(string name)
    {
        var consumer = Directory.CreateDirectory(PathOf(name)).FullName;
        foreach (var file in Directory.EnumerateFiles(Path.Combine(AppContext.BaseDirectory, "Consumer"), "*.txt"))
        {
            File.WriteAllText(
                Path.Combine(consumer, Path.GetFileNameWithoutExtension(file)),
                File.ReadAllText(file)
                    .Replace("PACKED_VERSION", Version, StringComparison.Ordinal)
                    .Replace("MACHINE_PACKAGES", MachinePackages, StringComparison.Ordinal));
        }

        WriteSources(consumer);
        return consumer;
    }

    /// <summary>The path of something that is removed at the end.</summary>
    public string PathOf(string name) => _directory.PathOf(name);

    /// <summary>Says to the projects in a folder where packages come from.</summary>
    public void WriteSources(string folder)
    {
        // As the manual gives it to a team.
        var guide = File.ReadAllText(Path.Combine(Repository.Root, "docs", "deploy", "private-feed.md"));
        File.WriteAllText(Path.Combine(folder, "nuget.config"), Configuration().Match(guide).Groups[1].Value.Replace("/srv/packages", Feed, StringComparison.Ordinal));
    }

    public ValueTask DisposeAsync()
    {
        _directory.Dispose();
        return ValueTask.CompletedTask;
    }

    [GeneratedRegex(@"Core\.([\d.]+)\.nupkg$")]
    private static partial Regex PackedVersion();

    [GeneratedRegex(@"```xml\n(<configuration>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Configuration();
}
