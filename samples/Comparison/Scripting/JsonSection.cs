using System.Text.Json;

namespace Comparison.Scripting;

/// <summary>A JSON object in a scenario file. Any key that is not read is an error.</summary>
internal sealed class JsonSection
{
    private readonly string _location;
    private readonly JsonElement _element;
    private readonly HashSet<string> _known = ["//"];

    /// <param name="location">The file and the location in it, for error messages.</param>
    /// <param name="element">The JSON value at that location.</param>
    public JsonSection(string location, JsonElement element)
    {
        _location = location;
        _element =
            element.ValueKind == JsonValueKind.Object ? element : throw new ScenarioException($"{location}: must be an object.");
    }

    public double Number(string key, double min, double max, double? defaultValue = null)
    {
        if (Find(key) is not { } value)
        {
            return defaultValue ?? throw Missing(key);
        }

        return InRange(value, min, max) ?? throw Wrong(key, value, FormattableString.Invariant($"must be a number from {min} to {max}."));
    }

    public bool Flag(string key) => Find(key) is { } value && value.ValueKind switch
    {
        JsonValueKind.True => true,
        JsonValueKind.False => false,
        _ => throw Wrong(key, value, "must be true or false."),
    };

    public string Text(string key, string? defaultValue = null)
    {
        if (Find(key) is not { } value)
        {
            return defaultValue ?? throw Missing(key);
        }

        return value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text
            ? text
            : throw Wrong(key, value, "must be a non-empty string.");
    }

    public T OneOf<T>(string key, IReadOnlyDictionary<string, T> known)
    {
        var text = Text(key);
        return known.TryGetValue(text, out var found)
            ? found
            : throw new ScenarioException($"{_location}: {key}: unknown value '{text}'; expected one of {string.Join(", ", known.Keys)}.");
    }

    public JsonSection Section(string key) => new($"{_location}: {key}", Find(key) ?? throw Missing(key));

    public IReadOnlyList<JsonElement> List(string key)
    {
        var value = Find(key) ?? throw Missing(key);
        return value.ValueKind == JsonValueKind.Array && value.GetArrayLength() > 0
            ? [.. value.EnumerateArray()]
            : throw Wrong(key, value, "must be a non-empty array.");
    }

    public IReadOnlyList<double> Numbers(string key, double min, double max) =>
    [
        .. List(key).Select(item =>
            InRange(item, min, max) ?? throw Wrong(key, item, FormattableString.Invariant($"must be numbers from {min} to {max}."))),
    ];

    /// <summary>Rejects keys that were never read, which are probably misspelled.</summary>
    public void Finish()
    {
        if (_element.EnumerateObject().Select(property => property.Name).FirstOrDefault(key => !_known.Contains(key)) is { } unknown)
        {
            throw new ScenarioException(
                $"{_location}: {unknown}: unknown key; " +
                $"expected one of {string.Join(", ", _known.Where(key => key != "//").Order(StringComparer.Ordinal))}.");
        }
    }

    private static double? InRange(JsonElement value, double min, double max) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out var number) && number >= min && number <= max ? number : null;

    private JsonElement? Find(string key)
    {
        _known.Add(key);
        return _element.TryGetProperty(key, out var value) ? value : null;
    }

    private ScenarioException Missing(string key) => new($"{_location}: {key}: is missing.");

    private ScenarioException Wrong(string key, JsonElement value, string rule) => new($"{_location}: {key}: {value.GetRawText()} {rule}");
}
