namespace Failover.Coordination.Vacancies;

/// <summary>The results of asking the voters to probe one member.</summary>
internal sealed class ReachabilityProbe(TimeSpan askedAt, int asked)
{
    private readonly HashSet<string> _doubted = [];

    public TimeSpan AskedAt { get; set; } = askedAt;

    /// <summary>How many voters have not responded yet.</summary>
    public int Missing { get; private set; } = asked;

    public SortedDictionary<string, Sighting> Sightings { get; } = new(StringComparer.Ordinal);

    /// <summary>The process that most recently responded to any voter's probe, or null.</summary>
    public Guid? Process { get; set; }

    /// <summary>
    /// Records a probe result. A change to no response counts only when it is reported twice, because a busy machine may respond late and
    /// every change resets the approvals of a request.
    /// </summary>
    public void Note(Sighting sighting)
    {
        Missing--;
        if (sighting.Address != Reachability.Silent)
        {
            _doubted.Remove(sighting.By);
        }
        else if (Sightings.TryGetValue(sighting.By, out var before) && before.Address != Reachability.Silent && _doubted.Add(sighting.By))
        {
            return;
        }

        Sightings[sighting.By] = sighting;
    }

    /// <summary>The combined result. A response outranks a refused connection, which outranks no response.</summary>
    public Reachability Verdict =>
        Sightings.Values
            .Select(sighting => sighting.Address)
            .Where(address => address != Reachability.Unknown)
            .DefaultIfEmpty(Reachability.Unknown)
            .Min();
}
