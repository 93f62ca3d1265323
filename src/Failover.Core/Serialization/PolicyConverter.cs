using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Failover.Serialization;

/// <summary>
/// Writes only the policy settings that differ from their defaults, so the automatic policy is <c>{}</c>. Every member reports a policy for
/// every election, and there may be thousands of both.
/// </summary>
internal sealed class PolicyConverter : JsonConverter<PromotionPolicy>
{
    /// <summary>The cache size. Elections usually share a few policies; any beyond this number are serialized each time.</summary>
    private const int MaxCached = 100;

    private static readonly ConcurrentDictionary<PromotionPolicy, string> Texts = new();

    public override PromotionPolicy? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var next = reader;
        if (reader.TokenType == JsonTokenType.StartObject && next.Read() && next.TokenType == JsonTokenType.EndObject)
        {
            reader = next;
            return PromotionPolicy.Automatic;
        }

        return JsonSerializer.Deserialize(ref reader, FailoverJson.Default.PromotionPolicy);
    }

    public override void Write(Utf8JsonWriter writer, PromotionPolicy value, JsonSerializerOptions options)
    {
        var text = "{}";
        if (value != PromotionPolicy.Automatic && !Texts.TryGetValue(value, out text))
        {
            text = Texts.Count < MaxCached ? Texts.GetOrAdd(value, Shorten) : Shorten(value);
        }

        writer.WriteRawValue(text, skipInputValidation: true);
    }

    private static string Shorten(PromotionPolicy policy) =>
        $"{{{string.Join(',', SettingsOf(policy).Except(SettingsOf(PromotionPolicy.Automatic)))}}}";

    /// <summary>Returns each setting as a JSON name-value pair.</summary>
    private static IEnumerable<string> SettingsOf(PromotionPolicy policy) =>
        JsonSerializer.SerializeToElement(policy, FailoverJson.Default.PromotionPolicy).EnumerateObject()
            .Select(setting => setting.ToString());
}
