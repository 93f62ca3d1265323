using System.Text.RegularExpressions;
using Failover.ReleaseTests.Compatibility;

namespace Failover.ReleaseTests.Packages;

/// <summary>Tests source compatibility by building an earlier release's samples against the current packages.</summary>
[Collection<PackedFeed>]
public sealed partial class ReleasedSamplesTests(PackedFeed packages)
{
    [CiTheory]
    [ExtraBuilds]
    [InlineData(Releases.V0_1_8f1816d)]
    [InlineData(Releases.Latest)]
    public Task The_first_and_the_latest_demo_build_and_run_with_the_packages(string commit) => RunDemoAsync(commit);

    [LongTheory]
    [ExtraBuilds]
    [InlineData(Releases.V0_1_79e273c)]
    [InlineData(Releases.V0_1_f416d8c)]
    [InlineData(Releases.V1_0)]
    [InlineData(Releases.V1_1)]
    [InlineData(Releases.V1_2)]
    [InlineData(Releases.V1_3)]
    [InlineData(Releases.V1_4)]
    [InlineData(Releases.V1_5)]
    [InlineData(Releases.V1_6)]
    [InlineData(Releases.V1_7)]
    [InlineData(Releases.V1_8)]
    [InlineData(Releases.V1_9)]
    [InlineData(Releases.V1_10)]
    [InlineData(Releases.V1_11_0)]
    public Task The_demos_of_the_other_releases_build_and_run_with_the_packages(string commit) => RunDemoAsync(commit);

    private async Task RunDemoAsync(string commit)
    {
        Requires.Linux("the demos of earlier releases");
        var release = packages.PathOf(commit);
        await ReleasedSources.CheckOutAsync(
            Repository.Root, commit, release, "samples", "Directory.Build.props", "Directory.Packages.props", "BannedSymbols.txt", "global.json");
        foreach (var project in Directory.EnumerateFiles(release, "*.csproj", SearchOption.AllDirectories))
        {
            await EditAsync(project, text => LibraryProject().Replace(text, "<PackageReference Include=\"$1\" />"));
        }

        await EditAsync(Path.Combine(release, "Directory.Packages.props"), text => text.Replace("</Project>", $"{CurrentPackages()}</Project>", StringComparison.Ordinal));
        packages.WriteSources(release);
        if (commit == Releases.V0_1_8f1816d)
        {
            // This demo counts a backlog as lost after 30 s. Later ones wait for as long as a busy machine makes progress.
            await EditAsync(
                Path.Combine(release, "samples", "Demo", "Script.cs"),
                text => text.Replace("FinishAsync(Patience)", "FinishAsync(TimeSpan.FromMinutes(3))", StringComparison.Ordinal));
        }

        // The demo injects faults into three processes, and fails if a guarantee is violated. APIs that have since become obsolete
        // cause only warnings.
        await DotNet.RunAsync(release, "run", "-c", "Release", "--project", "samples/Demo", "-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false");
    }

    private static async Task EditAsync(string path, Func<string, string> edit) => await File.WriteAllTextAsync(
        path, edit(await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken)), TestContext.Current.CancellationToken);

    private string CurrentPackages() => $"""
          <ItemGroup>
            {string.Concat(PackedFeed.Libraries.Select(library => $"""<PackageVersion Include="{library}" Version="{packages.Version}" />"""))}
          </ItemGroup>
          <PropertyGroup>
            <RestorePackagesPath>$(MSBuildThisFileDirectory)packages</RestorePackagesPath>
            <RestoreFallbackFolders>{PackedFeed.MachinePackages}</RestoreFallbackFolders>
          </PropertyGroup>

        """;

    [GeneratedRegex("""<ProjectReference Include="\.\./\.\./src/([\w.]+)/\1\.csproj" />""")]
    private static partial Regex LibraryProject();
}
