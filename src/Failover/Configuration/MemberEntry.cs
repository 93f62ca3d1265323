using System.Globalization;

namespace Failover.Configuration;

/// <summary>
/// An unparsed entry of <see cref="FailoverOptions.Members"/> or <see cref="FailoverOptions.Join"/>, with its key relative to the section.
/// <c>Members</c> is a map by name or a list of <c>name=host:port</c>; in <c>Join</c>, names are optional. One value may hold several
/// entries, separated by commas.
/// </summary>
internal sealed record MemberEntry(string Key, string Name, string Address)
{
    /// <summary>Returns the configured voters in order, each with its configuration key.</summary>
    public static IEnumerable<MemberEntry> Read(IDictionary<string, string> members) => members.SelectMany(entry =>
        (IsListOfNamed(entry.Value) ? Split(entry.Value) : [entry.Value]).Select(value => Read($"Members:{entry.Key}", entry.Key, value)));

    /// <summary>Returns the voters to join, each with its configuration key. The name is empty if none is specified.</summary>
    public static IEnumerable<MemberEntry> Read(IList<string> join) => join.SelectMany((entry, index) =>
        Split(entry).DefaultIfEmpty(entry).Select(value => Read(string.Create(CultureInfo.InvariantCulture, $"Join:{index}"), "", value)));

    /// <summary>Splits a value at commas, and at semicolons as in <c>ASPNETCORE_URLS</c>.</summary>
    public static string[] Split(string? value) =>
        value?.Split([',', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];

    /// <summary>Whether every part of the value has the form <c>name=address</c>.</summary>
    public static bool IsListOfNamed(string? value) =>
        Split(value) is { Length: > 0 } parts && parts.All(part => part.Contains('=', StringComparison.Ordinal));

    private static MemberEntry Read(string key, string defaultName, string? value)
    {
        var address = value ?? string.Empty;
        var equals = address.IndexOf('=', StringComparison.Ordinal);
        return equals >= 0
            ? new MemberEntry(key, address[..equals].Trim(), address[(equals + 1)..].Trim())
            : new MemberEntry(key, defaultName, address.Trim());
    }
}
