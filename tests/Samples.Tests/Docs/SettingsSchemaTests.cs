using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover;
using Microsoft.Extensions.Options;
using Samples.Tests.Deployment;

namespace Samples.Tests.Docs;

/// <summary>What editors know of the settings is what the library takes.</summary>
public sealed partial class SettingsSchemaTests
{
    private static readonly string SchemaFile = Path.Combine(Repository.Root, "src", "Failover", "Editors", "failover.schema.json");

    /// <summary>Descriptions may lag behind the documentation: they are made again with the next change of the options.</summary>
    [Fact]
    public void The_schema_is_that_of_the_options()
    {
        var present = SettingsSchema.Create();
        if (WithoutDescriptions(File.ReadAllText(SchemaFile)) != WithoutDescriptions(present))
        {
            var made = Path.Combine(AppContext.BaseDirectory, "failover.schema.json");
            File.WriteAllText(made, present);
            Assert.Fail($"The options have changed. Copy {made} to {SchemaFile}.");
        }
    }

    [Theory]
    [InlineData("FailoverOptions.ClockRateTolerance", "Failover__ClockRateTolerance", 0.01)]
    [InlineData("ElectionOptions.Priority", "Failover__Elections__jobs__Priority", 1)]
    [InlineData("PromotionOptions.Approvals", "Failover__Elections__jobs__Promotion__Approvals", 1)]
    [InlineData("PromotionOptions.MostPromotions", "Failover__Elections__jobs__Promotion__MostPromotions", 1)]
    public void Its_ranges_are_those_that_the_library_checks(string setting, string variable, double step)
    {
        var (lowest, highest) = SettingsSchema.Ranges[setting];
        Read(lowest);
        Read(highest);
        Assert.Throws<OptionsValidationException>(() => Read(lowest - step));
        Assert.Throws<OptionsValidationException>(() => Read(highest + step));

        void Read(double value) => Deployments.OptionsOf(new Dictionary<string, string>
        {
            ["Failover__Join"] = "127.0.0.1:7101",
            ["Failover__Elections__jobs__Promotion__Policy"] = "operator-approved",
            [variable] = value.ToString(System.Globalization.CultureInfo.InvariantCulture),
        });
    }

    /// <summary>A setting that is a number, and has no range, would be one that the test above forgets.</summary>
    [Fact]
    public void Every_number_has_a_range()
    {
        var numbers = new[] { typeof(FailoverOptions), typeof(ElectionOptions), typeof(PromotionOptions), typeof(QuarantineOptions), typeof(AlertOptions), typeof(TlsOptions) }
            .SelectMany(type => type.GetProperties())
            .Where(property => (Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType) is var type && (type == typeof(int) || type == typeof(double)))
            .Select(property => $"{property.DeclaringType!.Name}.{property.Name}");
        Assert.Equal(SettingsSchema.Ranges.Keys.Order(), numbers.Order());
    }

    [Fact]
    public void Samples_lead_editors_to_it()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "samples"), "appsettings.json", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var schema = JsonNode.Parse(File.ReadAllText(file))!["$schema"]!.GetValue<string>();
            Assert.Equal(SchemaFile, Path.GetFullPath(Path.Combine(Path.GetDirectoryName(file)!, schema)));
        }
    }

    private static string WithoutDescriptions(string schema) => Description().Replace(schema, "");

    [GeneratedRegex(@"^ *""description"": .*\n", RegexOptions.Multiline)]
    private static partial Regex Description();
}
