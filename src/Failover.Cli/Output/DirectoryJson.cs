using System.Text.Json.Serialization;
using Failover.Membership;

namespace Failover.Cli.Output;

/// <summary>
/// JSON serialization for data directory reports. It is separate from <see cref="CliJson"/> so that other commands do not load the Failover
/// assembly.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(IReadOnlyList<DirectoryReport>))]
internal sealed partial class DirectoryJson : JsonSerializerContext;
