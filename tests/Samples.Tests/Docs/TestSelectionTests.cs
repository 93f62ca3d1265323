using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Samples.Tests.Docs;

/// <summary>The documented test commands and variables select the tests that they claim to.</summary>
public sealed partial class TestSelectionTests
{
    private const string Filter = "tests/Quick.slnf";

    [Fact]
    public void The_readme_has_one_test_command_that_ends_a_hung_test_and_CI_knows_its_filter()
    {
        var command = Assert.Single(Read("README.md").Split('\n'), line => line.StartsWith("dotnet test", StringComparison.Ordinal));

        Assert.Contains($"--solution {Filter} ", command, StringComparison.Ordinal);
        Assert.Contains("--hangdump --hangdump-type Mini --hangdump-timeout 10m", command, StringComparison.Ordinal);
        Assert.Contains(Filter, Read(".ci/common.sh"), StringComparison.Ordinal);
    }

    /// <summary>On Windows, <c>dotnet test</c> does not convert the separators before it looks a project up.</summary>
    [Theory]
    [InlineData(Filter)]
    [InlineData("src/Packages.slnf")]
    public void A_filter_spells_its_projects_as_the_solution_does(string filter)
    {
        Assert.Equal("../Failover.sln", (string?)JsonNode.Parse(Read(filter))!["solution"]!["path"]);
        Assert.NotEmpty(ProjectsOf(filter));
        Assert.All(ProjectsOf(filter), project => Assert.Contains($"\"{project}\"", Read("Failover.sln"), StringComparison.Ordinal));
    }

    /// <summary><c>.ci/run</c> would otherwise repeat these projects.</summary>
    [Fact]
    public async Task The_CI_scripts_read_the_projects_of_the_filter()
    {
        Requires.Linux("the CI scripts");
        var start = new ProcessStartInfo("bash", ["-c", ". .ci/common.sh && readme_test_projects"])
        {
            WorkingDirectory = Repository.Root,
            RedirectStandardOutput = true,
        };

        using var bash = Process.Start(start)!;
        var output = await bash.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);

        var names = ProjectsOf(Filter).Select(project => project.Split('\\')[1]);
        Assert.Equal(names, output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    [Theory]
    [InlineData("Microsoft.Playwright")]
    [InlineData("Aspire.")]
    [InlineData("KubernetesClient")]
    public void The_filter_builds_no_project_that_references_a_large_package(string package)
    {
        var built = ProjectsOf(Filter)
            .SelectMany(project => WithReferences(Path.GetFullPath(project.Replace('\\', '/'), Repository.Root)))
            .ToHashSet();

        Assert.Contains(Path.GetFullPath("samples/TaskDispatch/TaskDispatch.csproj", Repository.Root), built);
        Assert.DoesNotContain(built, project => Read(project).Contains(package, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary><c>.ci/run</c> finds the test projects by their path, and <c>.ci/long</c> through the solution.</summary>
    [Fact]
    public void Every_test_project_is_where_the_CI_scripts_find_it()
    {
        var projects = TestFiles("*.csproj").Where(project => Read(project).Contains("\"xunit.v3\"", StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(projects);
        Assert.All(projects, project =>
        {
            var name = Path.GetFileNameWithoutExtension(project);
            Assert.Equal(Path.Combine(Repository.Root, "tests", name, $"{name}.csproj"), project);
            Assert.Contains($@"tests\{name}\{name}.csproj", Read("Failover.sln"), StringComparison.Ordinal);
        });
    }

    [Fact]
    public void The_readme_of_the_tests_lists_exactly_the_variables_that_tests_use() =>
        Assert.Equal(VariablesIn(TestFiles("*.cs")), VariablesIn(["tests/README.md"]));

    [Fact]
    public void A_level_is_accepted_in_any_case()
    {
        Assert.Equal(TestLevel.Default, TestRun.ParseLevel(null));
        Assert.Equal(TestLevel.Default, TestRun.ParseLevel(""));
        Assert.Equal(TestLevel.Ci, TestRun.ParseLevel("ci"));
        Assert.Equal(TestLevel.Long, TestRun.ParseLevel("Long"));
    }

    [Fact]
    public void An_unknown_level_is_rejected_with_the_valid_values()
    {
        var error = Assert.Throws<InvalidOperationException>(() => TestRun.ParseLevel("1"));

        Assert.Equal("FAILOVER_TEST_LEVEL is '1'. Set it to 'ci' or 'long', or leave it unset.", error.Message);
    }

    private static string Read(string path) => File.ReadAllText(Path.GetFullPath(path, Repository.Root));

    private static string[] ProjectsOf(string filter) =>
        [.. JsonNode.Parse(Read(filter))!["solution"]!["projects"]!.AsArray().GetValues<string>()];

    private static string[] TestFiles(string pattern) =>
        Directory.GetFiles(Path.Combine(Repository.Root, "tests"), pattern, SearchOption.AllDirectories);

    private static IEnumerable<string> WithReferences(string project) => XDocument.Parse(Read(project))
        .Descendants("ProjectReference")
        .Select(reference => Path.GetFullPath(reference.Attribute("Include")!.Value, Path.GetDirectoryName(project)!))
        .SelectMany(WithReferences)
        .Append(project);

    private static string[] VariablesIn(string[] files) =>
        [.. files.SelectMany(file => Variable().Matches(Read(file))).Select(match => match.Value).Distinct().Order(StringComparer.Ordinal)];

    [GeneratedRegex("FAILOVER_TEST_[A-Z_]+")]
    private static partial Regex Variable();
}
