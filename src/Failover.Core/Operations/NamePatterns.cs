using Failover.Shared;

namespace Failover.Operations;

/// <summary>The names of an <see cref="ElectionSelector"/>. Those without wildcards are hashed, because there may be thousands.</summary>
internal sealed class NamePatterns : IEquatable<NamePatterns>
{
    public const string Everything = "*";
    public const int MaxWildcards = 100;

    private readonly HashSet<string> _plain;

    public NamePatterns(IEnumerable<string?> lists)
    {
        Items = [.. lists.SelectMany(Split)];
        _plain = new HashSet<string>(Items.Where(item => !HasWildcard(item)), ElectionNames.Comparer);
    }

    public IReadOnlyList<string> Items { get; }

    public bool HasTooManyWildcards => Items.Count(HasWildcard) > MaxWildcards;

    /// <summary>Built on first use, so that a selector with too many is rejected before they take any memory.</summary>
    private WildcardPattern[] Wildcards => field ??= [.. Items.Where(HasWildcard).Select(item => new WildcardPattern(item))];

    public bool Matches(string name) => _plain.Contains(name) || Wildcards.Any(pattern => pattern.Matches(name));

    /// <summary>Returns an item that matches none of the names, or null. <see cref="Everything"/> needs no match.</summary>
    public string? FindUnmatched(IEnumerable<string> names, CancellationToken cancellationToken)
    {
        var known = Items.Count == 0 ? [] : names.ToHashSet(ElectionNames.Comparer);
        foreach (var pattern in Wildcards)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (pattern.Text != Everything && !known.Any(pattern.Matches))
            {
                return pattern.Text;
            }
        }

        return Items.FirstOrDefault(item => !HasWildcard(item) && !known.Contains(item));
    }

    public bool Equals(NamePatterns? other) => other is not null && Items.SequenceEqual(other.Items);

    public override bool Equals(object? obj) => Equals(obj as NamePatterns);

    public override int GetHashCode() => Items.Count;

    private static bool HasWildcard(string item) => item.AsSpan().ContainsAny('*', '?');

    /// <summary>A blank value is kept so that it is rejected. Dropping it would widen the selection.</summary>
    private static string[] Split(string? list) =>
        list?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) is [_, ..] items ? items : [""];
}
