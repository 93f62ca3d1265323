using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Failover.Cli.Http;

/// <summary>Deserializes responses. Properties that an older server omits get the contract's defaults.</summary>
internal static class ContractJson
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
            ?? CliJson.Default.GetTypeInfo(typeof(T))
            ?? throw new NotSupportedException($"{typeof(T)} has no JSON metadata."));
}
