using System.Collections.Frozen;
using System.Globalization;
using Failover.Shared;

namespace Failover.Configuration;

/// <summary>Collects configuration errors, each with its key, its value and a fix. Every key starts with the path of the section.</summary>
internal sealed class ConfigurationProblems(string section)
{
    private List<string> _messages = [];

    /// <summary>The errors found so far.</summary>
    public IReadOnlyList<string> Messages => _messages;

    /// <summary>Warnings about values that are accepted but may be mistakes.</summary>
    public List<string> Warnings { get; private init; } = [];

    /// <summary>The full keys of the errors found so far.</summary>
    public List<string> Keys { get; private init; } = [];

    /// <summary>
    /// The full keys whose values could not be read. They get no further error, which would describe the default instead of the value.
    /// </summary>
    public IReadOnlySet<string> Rejected { get; init; } = FrozenSet<string>.Empty;

    /// <summary>Returns a view of this collection for the keys below the specified one.</summary>
    public ConfigurationProblems Within(string key) =>
        new(Key(key)) { _messages = _messages, Warnings = Warnings, Keys = Keys, Rejected = Rejected };

    /// <summary>Returns the full key, as the user writes it.</summary>
    public string Key(string key) => section.Length == 0 ? key : $"{section}:{key}";

    /// <summary>Adds an error about a value.</summary>
    public void Add(string key, object? value, string problem) => Record(Key(key), $"{Key(key)} = {Show(value)}: {problem}");

    /// <summary>Adds an error about a section, or about an unknown key, whose value may be a secret.</summary>
    public void AddWithoutValue(string key, string problem) => Record(Key(key), $"{Key(key)}: {problem}");

    /// <summary>Adds a warning about a value that is accepted.</summary>
    public void Warn(string key, object? value, string warning) => Warnings.Add($"{Key(key)} = {Show(value)} {warning}");

    /// <summary>Adds an error if the value is out of range.</summary>
    public void CheckRange<T>(string key, T value, T lowest, T highest)
        where T : IComparable<T>
    {
        if (value.CompareTo(lowest) < 0 || value.CompareTo(highest) > 0)
        {
            Add(key, value, $"must be from {Show(lowest)} to {Show(highest)}.");
        }
    }

    /// <summary>Adds an error if the enumeration does not define the value.</summary>
    public void CheckEnum<T>(string key, T value)
        where T : struct, Enum
    {
        if (!Enum.IsDefined(value))
        {
            Add(key, value, $"must be one of {string.Join(", ", Enum.GetNames<T>())}.");
        }
    }

    /// <summary>Adds an error if the value is not a valid name.</summary>
    public void CheckName(string key, string value, string what)
    {
        if (!NameSyntax.IsValid(value))
        {
            Add(key, value, $"{what} must be 1 to {NameSyntax.MaxLength} letters (a-z, A-Z), digits, '-', '_' or '.'.");
        }
    }

    /// <summary>Formats a value for a message, unless it is a key that was given instead of a path.</summary>
    public static string Show(object? value) => value switch
    {
        null => "(not set)",
        string text => $"'{KeyText.Hide(text)}'",
        TimeSpan span when span.Duration() < TimeSpan.FromSeconds(1) => Invariant(span.TotalMilliseconds, "ms"),
        TimeSpan span when span.Duration() < TimeSpan.FromMinutes(1) => Invariant(span.TotalSeconds, "s"),
        TimeSpan span => span.ToString("c", CultureInfo.InvariantCulture),
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => value.ToString() ?? string.Empty,
    };

    private void Record(string key, string message)
    {
        if (!Rejected.Contains(key))
        {
            Keys.Add(key);
            _messages.Add(message);
        }
    }

    private static string Invariant(double number, string unit) => string.Create(CultureInfo.InvariantCulture, $"{number:0.###} {unit}");
}
