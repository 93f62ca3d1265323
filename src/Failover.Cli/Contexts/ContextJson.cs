using System.Text.Json.Serialization;

namespace Failover.Cli.Contexts;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(SavedContexts))]
internal sealed partial class ContextJson : JsonSerializerContext;
