using System.Text.Json.Nodes;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace Samples.Tests.Deployment;

/// <summary>Rules for the GitHub workflows whose violation would show only in a published release, or only on a hosted runner.</summary>
public sealed class WorkflowTests
{
    /// <summary>The jobs of ci.yml need no such directory, because they run in containers without another SDK.</summary>
    [Theory]
    [InlineData("audit.yml")]
    [InlineData("platforms.yml")]
    [InlineData("release.yml")]
    public void The_sdk_is_installed_apart_from_those_of_the_runner(string file)
    {
        var setups = Read(file).Jobs.Values
            .SelectMany(job => job.Steps)
            .Where(step => step.Uses.StartsWith("actions/setup-dotnet@", StringComparison.Ordinal))
            .ToList();

        Assert.NotEmpty(setups);
        Assert.All(setups, step => Assert.Equal("${{ runner.temp }}/dotnet", step.Env.GetValueOrDefault("DOTNET_INSTALL_DIR")));
    }

    /// <summary>A self-contained or native program contains the runtime of the SDK that published it.</summary>
    [Fact]
    public void A_clone_uses_the_newest_released_sdk()
    {
        var sdk = JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Root, "global.json")))!["sdk"]!;

        Assert.Equal("latestMajor", (string?)sdk["rollForward"]);
        Assert.False((bool?)sdk["allowPrerelease"]);
    }

    [Fact]
    public void A_manual_run_of_the_release_workflow_builds_everything_and_creates_no_release()
    {
        var workflow = Read("release.yml");

        Assert.Equal(["push", "workflow_dispatch"], workflow.On.Keys);
        Assert.Null(workflow.Jobs["packages"].If);
        Assert.Null(workflow.Jobs["native"].If);
        Assert.Equal("github.event_name == 'push'", workflow.Jobs["release"].If);
        var versionCheck = Assert.Single(workflow.Jobs["packages"].Steps, step => step.If is not null);
        Assert.Contains("VersionPrefix", versionCheck.Run, StringComparison.Ordinal);
        Assert.Equal("github.ref_type == 'tag'", versionCheck.If);
    }

    private static Workflow Read(string file) => new DeserializerBuilder()
        .WithNamingConvention(LowerCaseNamingConvention.Instance)
        .IgnoreUnmatchedProperties()
        .Build()
        .Deserialize<Workflow>(File.ReadAllText(Path.Combine(Repository.Root, ".github", "workflows", file)));

    private sealed class Workflow
    {
        public Dictionary<string, object?> On { get; set; } = [];

        public Dictionary<string, Job> Jobs { get; set; } = [];
    }

    private sealed class Job
    {
        public string? If { get; set; }

        public List<Step> Steps { get; set; } = [];
    }

    private sealed class Step
    {
        public string? If { get; set; }

        public string Uses { get; set; } = "";

        public string Run { get; set; } = "";

        public Dictionary<string, string> Env { get; set; } = [];
    }
}
