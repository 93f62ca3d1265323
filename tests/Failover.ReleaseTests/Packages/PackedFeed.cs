using System.Reflection;
using System.Text.RegularExpressions;
using Failover.ReleaseTests.Compatibility;

namespace Failover.ReleaseTests.Packages;

/// <summary>Packs the packages once for all tests with the documented command, and creates projects that consume them.</summary>
[CollectionDefinition]
public sealed partial class PackedFeed : ICollectionFixture<PackedFeed>, IAsyncLifetime
{
    private readonly TempDirectory _directory = new();

    /// <summary>Unique, because consumers fall back on the machine's cache, which may hold another build of the plain version.</summary>
    private readonly string _suffix = $"test{Guid.NewGuid():N}"[..16];

    /// <summary>The repository URL for the packages, which otherwise comes from git.</summary>
    public const string Address = "https://git.example/team/failover";

    public static IReadOnlyList<string> Libraries { get; } = ["Failover.Core", "Failover", "Failover.AspNetCore", "Failover.Testing"];

    /// <summary>The machine's NuGet package cache.</summary>
    public static string MachinePackages { get; } =
        Environment.GetEnvironmentVariable("NUGET_PACKAGES")
        ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");

    public string Feed => _directory.PathOf("feed");

    /// <summary>The version that a build has without a suffix.</summary>
    public static string PlainVersion { get; } =
        typeof(FailoverOptions).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    public string Version => $"{PlainVersion}-{_suffix}";

    public async ValueTask InitializeAsync()
    {
        // Use a separate folder, because other test projects use the repository's build output concurrently, and the build checks run
        // there. Packing the whole solution produces the same packages, but takes longer.
        var projects = TestRun.Includes(TestLevel.Long) ? "Failover.sln" : Path.Combine("src", "Packages.slnf");
        var baseline = TestRun.Includes(TestLevel.Ci) ? await GetBaselineOptionsAsync() : [];
        await DotNet.RunAsync(
            Repository.Root,
            [
                "pack", projects, "-c", "Release", "-o", Feed, "--version-suffix", _suffix, "-p:RunAnalyzers=false",
                $"-p:ArtifactsPath={_directory.PathOf("artifacts")}", $"-p:PrivateRepositoryUrl={Address}.git", .. baseline,
            ]);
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

    /// <summary>Returns a temporary path that is deleted on disposal.</summary>
    public string PathOf(string name) => _directory.PathOf(name);

    /// <summary>Configures the package sources for the projects in a folder.</summary>
    public void WriteSources(string folder)
    {
        // Use the configuration from the manual.
        var guide = File.ReadAllText(Path.Combine(Repository.Root, "docs", "deploy", "private-feed.md"));
        File.WriteAllText(Path.Combine(folder, "nuget.config"), Configuration().Match(guide).Groups[1].Value.Replace("/srv/packages", Feed, StringComparison.Ordinal));
    }

    public ValueTask DisposeAsync()
    {
        _directory.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Makes package validation fail the build if a library is incompatible with the latest release.</summary>
    private static async Task<string[]> GetBaselineOptionsAsync() =>
    [
        $"-p:BaselineFeed={await ReleasedBuilds.PackAsync(Releases.Latest, Releases.LatestVersion, Libraries)}",
        $"-p:BaselineVersion={Releases.LatestVersion}",
    ];

    [GeneratedRegex(@"```xml\n(<configuration>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Configuration();
}
