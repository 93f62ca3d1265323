using System.Text.Json.Serialization;

namespace Failover.Shared;

/// <summary>JSON metadata for the summary, in the same format as the status that it summarizes.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true, UseStringEnumConverter = true)]
[JsonSerializable(typeof(StatusSummary))]
[JsonSerializable(typeof(SummarizedStatus))]
internal sealed partial class SummaryJson : JsonSerializerContext;
