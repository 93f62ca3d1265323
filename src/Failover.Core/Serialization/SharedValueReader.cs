using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Failover.Serialization;

/// <summary>Deserializes each distinct JSON text of a document once, and returns the same value when the text recurs.</summary>
internal sealed class SharedValueReader<T>(ReadOnlySequence<byte> document, JsonTypeInfo<T> type)
{
    private readonly Dictionary<string, T?> _values = new(StringComparer.Ordinal);

    /// <summary>Reads the value of the property at whose name the reader is positioned.</summary>
    public T? Read(ref Utf8JsonReader reader)
    {
        var start = reader.Position;
        reader.Skip();
        var json = document.Slice(start, reader.Position);
        var text = Encoding.UTF8.GetString(json);
        if (!_values.TryGetValue(text, out var value))
        {
            value = JsonSerializer.Deserialize(json.ToArray(), type);
            _values.Add(text, value);
        }

        return value;
    }
}
