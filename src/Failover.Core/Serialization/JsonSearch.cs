using System.Text.Json;

namespace Failover.Serialization;

/// <summary>Locates the one large property of a JSON object, so that its value can be written and read in pieces.</summary>
internal static class JsonSearch
{
    /// <summary>Advances to the name of a property of the root object. Returns false if the input ends first.</summary>
    public static bool MoveTo(ref Utf8JsonReader reader, ReadOnlySpan<byte> name)
    {
        while (reader.Read())
        {
            if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 } && reader.ValueTextEquals(name))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the offset after the bracket or quote that opens a property's value, or null.</summary>
    /// <param name="json">An object without white space, or its beginning.</param>
    /// <param name="name">A property of that object.</param>
    public static int? FindContent(ReadOnlySpan<byte> json, ReadOnlySpan<byte> name)
    {
        var reader = new Utf8JsonReader(json, isFinalBlock: false, state: default);
        return MoveTo(ref reader, name) && json[(int)reader.BytesConsumed..] is [(byte)'[' or (byte)'"', ..]
            ? (int)reader.BytesConsumed + 1
            : null;
    }
}
