using System.Text.Json.Serialization;
using Failover.Elections;
using Failover.Following;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>
/// The serializer context for entries, snapshots and messages. JSON lets later versions add fields and is human-readable. Missing required
/// properties and unexpected nulls are rejected on read, so every new property needs a default.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(LogEntry))]
[JsonSerializable(typeof(SessionMessage))]
[JsonSerializable(typeof(ClusterSnapshot))]
[JsonSerializable(typeof(StateQuery))]
[JsonSerializable(typeof(StateUpdate))]
[JsonSerializable(typeof(Evidence))]
internal sealed partial class CoreJson : JsonSerializerContext;
