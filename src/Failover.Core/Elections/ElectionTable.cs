using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>
/// The elections of a cluster, sorted by name. Immutable. A journal of recent changes lets readers avoid scanning thousands of elections
/// after each entry.
/// </summary>
internal sealed class ElectionTable : IReadOnlyDictionary<string, ElectionState>
{
    public static readonly ElectionTable Empty = Of([]);

    /// <summary>The journal is reset when it exceeds this multiple of the table's size, because a full scan is cheaper by then.</summary>
    private const int ChangesPerElection = 4;

    private readonly ImmutableSortedDictionary<string, ElectionState> _elections;

    /// <summary>The number of elections in each group; never 0.</summary>
    private readonly ImmutableDictionary<string, int> _groups;
    private readonly Change _last;

    private ElectionTable(ImmutableSortedDictionary<string, ElectionState> elections, ImmutableDictionary<string, int> groups, Change? last)
    {
        _elections = elections;
        _groups = groups;
        _last = last is null || last.Number > ChangesPerElection * elections.Count ? new Change("", before: null) : last;
    }

    public int Count => _elections.Count;

    public IEnumerable<string> Keys => _elections.Keys;

    public IEnumerable<ElectionState> Values => _elections.Values;

    public ElectionState this[string key] => _elections[key];

    public static ElectionTable Of(IEnumerable<ElectionState> elections)
    {
        var byName = Ordinal.Map(elections, election => election.Name);
        var groups = byName.Keys.Select(NameSyntax.GroupOf).OfType<string>().CountBy(group => group, StringComparer.OrdinalIgnoreCase);
        return new ElectionTable(byName, groups.ToImmutableDictionary(StringComparer.OrdinalIgnoreCase), last: null);
    }

    /// <summary>Returns a table with the specified elections added or replaced.</summary>
    public ElectionTable With(params ReadOnlySpan<ElectionState> changed)
    {
        if (changed.IsEmpty)
        {
            return this;
        }

        var (elections, groups, last) = (_elections.ToBuilder(), _groups, _last);
        foreach (var election in changed)
        {
            var count = elections.Count;
            elections[election.Name] = election;
            groups = Recount(groups, election.Name, elections.Count - count);
            last = new Change(election.Name, last);
        }

        return new ElectionTable(elections.ToImmutable(), groups, last);
    }

    public ElectionTable Without(string name)
    {
        var elections = _elections.Remove(name);
        return new ElectionTable(elections, Recount(_groups, name, elections.Count - Count), new Change(name, _last));
    }

    /// <summary>Whether a group of that name has an election. Case is ignored, as it is in commands.</summary>
    public bool HasGroup(string name) => _groups.ContainsKey(name);

    public int CountInGroup(string name) => _groups.GetValueOrDefault(name);

    /// <summary>Returns the names of all elections that may differ in another table, which can be earlier, later or only planned.</summary>
    public HashSet<string> FindChanged(ElectionTable other)
    {
        HashSet<string> names = [];
        for (var (later, earlier) = (_last, other._last); later != earlier; later = later.Before)
        {
            if (later.Number < earlier.Number)
            {
                (later, earlier) = (earlier, later);
            }

            if (later.Before is null)
            {
                // The journals have no common ancestor.
                return CompareAll(other);
            }

            names.Add(later.Election);
        }

        return names;
    }

    public bool ContainsKey(string key) => _elections.ContainsKey(key);

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out ElectionState value) => _elections.TryGetValue(key, out value);

    public IEnumerator<KeyValuePair<string, ElectionState>> GetEnumerator() => _elections.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static ImmutableDictionary<string, int> Recount(ImmutableDictionary<string, int> groups, string election, int added)
    {
        if (added == 0 || NameSyntax.GroupOf(election) is not { } group)
        {
            return groups;
        }

        var count = groups.GetValueOrDefault(group) + added;
        return count == 0 ? groups.Remove(group) : groups.SetItem(group, count);
    }

    /// <summary>Walks both sorted tables at once. Every reader does this after the same entry, so it must not take long.</summary>
    private HashSet<string> CompareAll(ElectionTable other)
    {
        HashSet<string> names = [];
        using var others = other.Values.GetEnumerator();
        var hasOther = others.MoveNext();
        foreach (var (name, election) in _elections)
        {
            while (hasOther && string.CompareOrdinal(others.Current.Name, name) < 0)
            {
                names.Add(others.Current.Name);
                hasOther = others.MoveNext();
            }

            if (hasOther && ReferenceEquals(others.Current, election))
            {
                hasOther = others.MoveNext();
            }
            else
            {
                names.Add(name);
            }
        }

        for (; hasOther; hasOther = others.MoveNext())
        {
            names.Add(others.Current.Name);
        }

        return names;
    }

    /// <summary>A journal entry. Tables share the entries up to their common ancestor. The first entry names no election.</summary>
    private sealed class Change(string election, Change? before)
    {
        public string Election { get; } = election;

        public Change? Before { get; } = before;

        public int Number { get; } = before is null ? 0 : before.Number + 1;
    }
}
