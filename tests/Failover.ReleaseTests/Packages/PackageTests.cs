using System.IO.Compression;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using Xunit.Sdk;

namespace Failover.ReleaseTests.Packages;

/// <summary>Restores, builds and runs the packages in a project that has no other reference to this repository.</summary>
[Collection<PackedFeed>]
public sealed partial class PackageTests(PackedFeed packages)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void One_command_builds_exactly_the_five_packages() => Assert.Equal(
        PackedFeed.Libraries.Append("Failover.Cli").Select(name => $"{name}.{packages.Version}.nupkg").Order(),
        Directory.EnumerateFiles(packages.Feed, "*.nupkg").Select(file => Path.GetFileName(file)).Order());

    [Fact]
    public void The_version_is_a_plain_semantic_version_that_the_upgrade_page_names()
    {
        Assert.Matches(@"^\d+\.\d+\.\d+$", PackedFeed.PlainVersion);
        Assert.Contains(
            $"the upgrade to release {Version.Parse(PackedFeed.PlainVersion).ToString(2)}.",
            File.ReadAllText(Path.Combine(Repository.Root, "docs", "operations", "upgrading.md")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Packages_are_complete() => Assert.All(PackedFeed.Libraries, AssertComplete);

    /// <summary>The tools folder is the output of <c>dotnet publish</c>, from which the native archives also take the file.</summary>
    [Theory]
    [InlineData("THIRD-PARTY-NOTICES.txt")]
    [InlineData("tools/net11.0/any/THIRD-PARTY-NOTICES.txt")]
    public void The_CLI_package_contains_the_third_party_notices(string entry)
    {
        using var package = Open("Failover.Cli");

        Assert.Contains("Package: DotNext.Net.Cluster", Read(package, entry), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Failover", "Failover.Core")]
    [InlineData("Failover.Testing", "Failover")]
    public void A_package_requires_the_exact_version_of_one_whose_internals_it_uses(string project, string dependency)
    {
        using var package = Open(project);

        Assert.Contains($"id=\"{dependency}\" version=\"[{packages.Version}]\"", Read(package, $"{project}.nuspec"), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_package_has_its_own_README_with_an_install_command() => Assert.All(PackedFeed.Libraries.Append("Failover.Cli"), project =>
    {
        using var package = Open(project);
        var readme = Read(package, "README.md");

        Assert.Matches($@"(?m)^dotnet (add package|tool install --global) {Regex.Escape(project)}\r?$", readme);
        Assert.Contains($"]({PackedFeed.Address}/blob/HEAD/README.md)", readme, StringComparison.Ordinal);

        // The package page has no other files that a relative link or image could refer to.
        Assert.DoesNotMatch(@"\]\((?!https?:)|!\[", readme);
    });

    [CiTheory]
    [ExtraBuilds]
    [InlineData("Failover", "Microsoft.NET.Sdk")]
    [InlineData("Failover.AspNetCore", "Microsoft.NET.Sdk.Web")]
    [InlineData("Failover.Testing", "Microsoft.NET.Sdk")]
    public async Task The_sample_in_a_README_compiles_without_a_warning(string project, string sdk)
    {
        using var package = Open(project);
        var consumer = packages.CreateConsumer($"readme-{project}");
        var projectFile = Path.Combine(consumer, "Consumer.csproj");
        var settings = (await File.ReadAllTextAsync(projectFile, Token))
            .Replace("\"Microsoft.NET.Sdk\"", $"\"{sdk}\"", StringComparison.Ordinal)
            .Replace("\"Failover\"", $"\"{project}\"", StringComparison.Ordinal);
        await File.WriteAllTextAsync(projectFile, ExtensionsReference().Replace(settings, ""), Token);
        await File.WriteAllTextAsync(Path.Combine(consumer, "Program.cs"), Sample().Match(Read(package, "README.md")).Groups[1].Value, Token);

        Assert.DoesNotContain("warning ", await DotNet.RunAsync(consumer, "build"), StringComparison.Ordinal);
    }

    /// <summary><c>dotnet run</c> has its own <c>--environment</c>, so only the SDK shows whether the advice reaches the program.</summary>
    [Fact]
    public async Task A_consumer_builds_and_runs_with_the_packages_and_the_command_that_its_first_error_prints()
    {
        var consumer = packages.CreateConsumer("consumer");

        var trial = TrialCommand().Match(await DotNet.FailAsync(consumer, "run")).Groups[1].Value.Split(' ');
        var printed = await DotNet.RunAsync(consumer, [.. trial, $"--Failover:DataDirectory={Path.Combine(consumer, "data")}"]);

        Assert.Contains("leading dispatcher, held: True", printed, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(PackedFeed.MachinePackages, "failover", packages.Version)));

        // Editors use this path: "$schema": "./obj/failover.schema.json".
        Assert.Equal(
            await File.ReadAllTextAsync(Path.Combine(Repository.Root, "src", "Failover", "Editors", "failover.schema.json"), Token),
            await File.ReadAllTextAsync(Path.Combine(consumer, "obj", "failover.schema.json"), Token));
    }

    /// <summary>The project needs no reference assemblies, so nothing is downloaded for its framework.</summary>
    [Fact]
    public async Task A_project_for_an_older_framework_fails_to_restore()
    {
        var consumer = Directory.CreateDirectory(packages.PathOf("older-framework")).FullName;
        packages.WriteSources(consumer);
        await File.WriteAllTextAsync(
            Path.Combine(consumer, "Consumer.csproj"),
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <DisableImplicitFrameworkReferences>true</DisableImplicitFrameworkReferences>
                <NuGetAudit>false</NuGetAudit>
                <RestorePackagesPath>packages</RestorePackagesPath>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="{string.Join(';', PackedFeed.Libraries)}" Version="{packages.Version}" />
              </ItemGroup>
            </Project>
            """,
            Token);

        var failure = await Assert.ThrowsAsync<TrueException>(() => DotNet.RunAsync(consumer, "restore"));

        Assert.All(PackedFeed.Libraries, name => Assert.Matches($@"NU1202: .*\b{Regex.Escape(name)} {packages.Version}", failure.Message));
    }

    private void AssertComplete(string project)
    {
        using var package = Open(project);
        string[] entries = [.. package.Entries.Select(entry => entry.FullName)];
        Assert.Contains($"lib/net11.0/{project}.dll", entries);
        Assert.Contains($"lib/net11.0/{project}.xml", entries);
        Assert.True(HasEmbeddedSymbols(package, $"lib/net11.0/{project}.dll"), $"{project} has no embedded symbols.");

        Assert.Contains("icon.png", entries);
        Assert.Contains("<icon>icon.png</icon>", Read(package, $"{project}.nuspec"), StringComparison.Ordinal);

        Assert.Contains($"url=\"{PackedFeed.Address}.git\"", Read(package, $"{project}.nuspec"), StringComparison.Ordinal);
        Assert.Contains("<license type=\"expression\">MIT</license>", Read(package, $"{project}.nuspec"), StringComparison.Ordinal);
    }

    private ZipArchive Open(string project) => ZipFile.OpenRead(Path.Combine(packages.Feed, $"{project}.{packages.Version}.nupkg"));

    private static bool HasEmbeddedSymbols(ZipArchive package, string entry)
    {
        using var assembly = new MemoryStream();
        using (var content = package.GetEntry(entry)!.Open())
        {
            content.CopyTo(assembly);
        }

        assembly.Position = 0;
        using var reader = new PEReader(assembly);
        return reader.ReadDebugDirectory().Any(debug => debug.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
    }

    private static string Read(ZipArchive package, string entry)
    {
        using var reader = new StreamReader(package.GetEntry(entry)!.Open());
        return reader.ReadToEnd();
    }

    [GeneratedRegex("```csharp(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Sample();

    [GeneratedRegex("For a trial, run 'dotnet ([^']+)'")]
    private static partial Regex TrialCommand();

    [GeneratedRegex("""<PackageReference Include="Microsoft\.Extensions\.[^>]*>""")]
    private static partial Regex ExtensionsReference();
}
