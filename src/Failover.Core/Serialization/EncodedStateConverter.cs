using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Failover.Serialization;

/// <summary>Represents a snapshot as a Base64 string.</summary>
internal sealed class EncodedStateConverter : JsonConverter<EncodedState>
{
    public override EncodedState Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        new(new ReadOnlySequence<byte>(reader.GetBytesFromBase64()));

    public override void Write(Utf8JsonWriter writer, EncodedState value, JsonSerializerOptions options) =>
        writer.WriteBase64StringValue(value.ToArray());
}
