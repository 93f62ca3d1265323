using System.Collections;

namespace Failover.Configuration;

/// <summary>The types that the application registered for elections, in registration order and indexed by election.</summary>
internal sealed class ElectionUses : IReadOnlyCollection<ElectionUse>
{
    private readonly List<ElectionUse> _all = [];
    private readonly Dictionary<string, List<ElectionUse>> _byElection = new(StringComparer.OrdinalIgnoreCase);

    /// <inheritdoc/>
    public int Count => _all.Count;

    /// <summary>Adds a registration. Returns false if it already exists.</summary>
    public bool Add(ElectionUse use)
    {
        if (!_byElection.TryGetValue(use.Election, out var own))
        {
            _byElection.Add(use.Election, own = []);
        }

        if (own.Contains(use))
        {
            return false;
        }

        own.Add(use);
        _all.Add(use);
        return true;
    }

    /// <summary>Returns the registrations for an election, ignoring the case of its name.</summary>
    public IReadOnlyList<ElectionUse> Of(string election) => _byElection.GetValueOrDefault(election) ?? [];

    /// <inheritdoc/>
    public IEnumerator<ElectionUse> GetEnumerator() => _all.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
