using System.Collections;

namespace Failover.Configuration;

/// <summary>The types that the application registered for elections, in registration order and indexed by election.</summary>
internal sealed class ElectionUses : IReadOnlyCollection<ElectionUse>
{
    private readonly List<ElectionUse> _all = [];
    private readonly Dictionary<string, List<ElectionUse>> _byElection = new(StringComparer.OrdinalIgnoreCase);

    /// <inheritdoc/>
    public int Count => _all.Count;

    public void Add(ElectionUse use)
    {
        if (!_byElection.TryGetValue(use.Election, out var own))
        {
            _byElection.Add(use.Election, own = []);
        }

        own.Add(use);
        _all.Add(use);
    }

    /// <summary>Returns the registration that this one would repeat, or null. A round repeats any registration of its class.</summary>
    public ElectionUse? FindDuplicate(ElectionUse use) =>
        Of(use.Election).FirstOrDefault(other => other.Loop is null && use.Loop is null ? other == use : other.Job == use.Job);

    /// <summary>Returns the registrations for an election, ignoring the case of its name.</summary>
    public IReadOnlyList<ElectionUse> Of(string election) => _byElection.GetValueOrDefault(election) ?? [];

    /// <inheritdoc/>
    public IEnumerator<ElectionUse> GetEnumerator() => _all.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
