using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Failover.Cli.Http;

/// <summary>JSON serialization of requests and responses. Properties that an older server omits get the contract's defaults.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(ApproveBody))]
[JsonSerializable(typeof(RejectBody))]
[JsonSerializable(typeof(PromoteBody))]
[JsonSerializable(typeof(TargetBody))]
[JsonSerializable(typeof(ResignBody))]
[JsonSerializable(typeof(PauseBody))]
[JsonSerializable(typeof(PolicyBody))]
[JsonSerializable(typeof(AddBody))]
[JsonSerializable(typeof(ReplaceBody))]
[JsonSerializable(typeof(MoveBody))]
[JsonSerializable(typeof(PlainBody))]
[JsonSerializable(typeof(BulkBody))]
[JsonSerializable(typeof(BulkApproveBody))]
[JsonSerializable(typeof(BulkPromoteBody))]
[JsonSerializable(typeof(BulkTargetBody))]
[JsonSerializable(typeof(BulkPauseBody))]
[JsonSerializable(typeof(BulkPolicyBody))]
[JsonSerializable(typeof(BalanceBody))]
[JsonSerializable(typeof(DrainBody))]
[JsonSerializable(typeof(Problem))]
[JsonSerializable(typeof(Permissions))]
internal sealed partial class ContractJson : JsonSerializerContext
{
    /// <exception cref="JsonException">The JSON is not valid for this type.</exception>
    public static T? Read<T>(string json)
        where T : class => JsonSerializer.Deserialize(json, TypeInfo<T>());

    /// <exception cref="JsonException">The JSON is not valid for this type.</exception>
    public static T? Read<T>(ReadOnlySpan<byte> json)
        where T : class => JsonSerializer.Deserialize(json, TypeInfo<T>());

    private static JsonTypeInfo<T> TypeInfo<T>() =>
        (JsonTypeInfo<T>)(
            FailoverJson.Default.GetTypeInfo(typeof(T))
            ?? Default.GetTypeInfo(typeof(T))
            ?? SummaryJson.Default.GetTypeInfo(typeof(T))
            ?? throw new NotSupportedException($"{typeof(T)} has no JSON metadata."));
}
