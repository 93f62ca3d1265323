using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover;
using Json.Schema;

namespace Samples.Tests.Docs;

/// <summary>An editor that uses the package's schema accepts the settings that the manual shows.</summary>
public sealed partial class SettingsExampleTests
{
    private static readonly JsonSchema Schema =
        JsonSchema.FromFile(Path.Combine(Repository.Root, "src", "Failover", "Editors", "failover.schema.json"));

    [Fact]
    public void The_schema_accepts_every_example_of_the_manual()
    {
        var examples = DocsTests.Pages()
            .Where(page => !page.Data.StartsWith("samples/", StringComparison.Ordinal))
            .SelectMany(page => JsonBlock().Matches(File.ReadAllText(Path.Combine(Repository.Root, page.Data))))
            .Select(block => ToSettingsFile(JsonNode.Parse(block.Groups[1].Value)!.AsObject()))
            .Where(file => file.ContainsKey("Failover"))
            .ToList();

        Assert.Contains(examples, example => example["Failover"]!["Join"] is JsonValue);
        Assert.All(examples, example => Assert.True(IsValid(example), example.ToJsonString()));
    }

    [Theory]
    [InlineData("""{ "Members": "n1=host1:7101,n2=host2:7101" }""", true)]
    [InlineData("""{ "Join": [ "host1:7101" ] }""", true)]
    [InlineData("""{ "Tls": { "JoiningMembers": "n4,n5" } }""", true)]
    [InlineData("""{ "Alerts": { "NobodyLeadsFor": "24:00:00" } }""", true)]
    [InlineData("""{ "Join": 7101 }""", false)]
    [InlineData("""{ "LeaseDuration": "2" }""", false)]
    public void The_schema_accepts_the_documented_value_formats(string section, bool isValid) =>
        Assert.Equal(isValid, IsValid(ToSettingsFile(JsonNode.Parse(section)!.AsObject())));

    private static bool IsValid(JsonObject file) => Schema.Evaluate(JsonSerializer.SerializeToElement(file)).IsValid;

    /// <summary>Puts an example that shows only a part of the settings into its place.</summary>
    private static JsonObject ToSettingsFile(JsonObject example)
    {
        var firstKey = example.First().Key;
        if (typeof(PromotionOptions).GetProperty(firstKey) is not null)
        {
            return ToSettingsFile(new() { ["Elections"] = new JsonObject { ["orders"] = new JsonObject { ["Promotion"] = example } } });
        }

        return typeof(FailoverOptions).GetProperty(firstKey) is null ? example : new JsonObject { ["Failover"] = example };
    }

    [GeneratedRegex(@"^ *```json\n(.*?)^ *```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex JsonBlock();
}
