using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace Samples.Tests.Deployment;

/// <summary>The parts of <c>compose.yaml</c> that the tests check.</summary>
internal sealed class ComposeFile
{
    [YamlMember(Alias = "services")]
    public Dictionary<string, Service> Services { get; set; } = [];

    [YamlMember(Alias = "networks")]
    public Dictionary<string, object?> Networks { get; set; } = [];

    [YamlMember(Alias = "volumes")]
    public Dictionary<string, object?> Volumes { get; set; } = [];

    public static ComposeFile Read()
    {
        var parser = new MergingParser(new Parser(new StringReader(Deployments.Text("deploy/docker/compose.yaml"))));
        return new DeserializerBuilder().IgnoreUnmatchedProperties().Build().Deserialize<ComposeFile>(parser);
    }

    internal sealed class Service
    {
        [YamlMember(Alias = "image")]
        public string? Image { get; set; }

        [YamlMember(Alias = "environment")]
        public Dictionary<string, string> Environment { get; set; } = [];

        [YamlMember(Alias = "networks")]
        public List<string> Networks { get; set; } = [];

        [YamlMember(Alias = "ports")]
        public List<string> Ports { get; set; } = [];

        [YamlMember(Alias = "volumes")]
        public List<string> Volumes { get; set; } = [];
    }
}
