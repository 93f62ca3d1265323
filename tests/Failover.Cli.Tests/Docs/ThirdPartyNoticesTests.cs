using System.Text.Json.Nodes;

namespace Failover.Cli.Tests.Docs;

/// <summary>The CLI is distributed with other projects' code, so it must include their copyright notices and licenses.</summary>
public sealed class ThirdPartyNoticesTests
{
    private const string FileName = "THIRD-PARTY-NOTICES.txt";

    [Fact]
    public void The_notices_list_exactly_the_bundled_packages()
    {
        var bundled = ReadBuildOutput("Failover.Cli.deps.json")["libraries"]!.AsObject()
            .Where(library => (string?)library.Value!["type"] == "package")
            .Select(library => library.Key.Split('/')[0]);

        Assert.Equal(bundled.Order(StringComparer.Ordinal), ReadEntries("  Package: "));
    }

    [Fact]
    public void The_notices_list_exactly_the_frameworks_that_a_native_executable_contains()
    {
        var frameworks = ReadBuildOutput("Failover.Cli.runtimeconfig.json")["runtimeOptions"]!["frameworks"]!.AsArray()
            .Select(framework => (string)framework!["name"]!);

        Assert.Equal(frameworks.Order(StringComparer.Ordinal), ReadEntries("  Framework: "));
    }

    [Theory]
    [InlineData("failover-$RUNTIME.zip")]
    [InlineData("failover-$RUNTIME.tar.gz")]
    public void The_release_workflow_adds_the_notices_to_each_native_archive(string archive)
    {
        var workflow = File.ReadAllLines(Path.Combine(Repository.Root, ".github", "workflows", "release.yml"));

        var command = Assert.Single(workflow, line => line.Contains(archive, StringComparison.Ordinal));
        Assert.Contains(FileName, command.Split(' '));
    }

    private static JsonNode ReadBuildOutput(string file) => JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, file)))!;

    private static IEnumerable<string> ReadEntries(string prefix) =>
        File.ReadLines(Path.Combine(Repository.Root, "src", "Failover.Cli", FileName))
            .Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
            .Select(line => line[prefix.Length..])
            .Order(StringComparer.Ordinal);
}
