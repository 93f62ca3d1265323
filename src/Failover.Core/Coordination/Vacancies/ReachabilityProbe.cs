namespace Failover.Coordination.Vacancies;

/// <summary>The results of asking the voters to probe one member.</summary>
internal sealed class ReachabilityProbe(TimeSpan requestedAt, int voters)
{
    /// <summary>The voters that have changed to no response. The first such result is not in <see cref="Sightings"/>.</summary>
    private readonly HashSet<string> _unconfirmed = [];

    public TimeSpan RequestedAt { get; set; } = requestedAt;

    /// <summary>How many voters have not responded to the first request yet. Results of later requests make it negative.</summary>
    public int Pending { get; private set; } = voters;

    /// <summary>Whether any voter has reported more than one result.</summary>
    public bool IsRepeated { get; private set; }

    public SortedDictionary<string, Sighting> Sightings { get; } = new(StringComparer.Ordinal);

    /// <summary>The process that most recently responded to any voter's probe, or null.</summary>
    public Guid? Process { get; set; }

    /// <summary>
    /// Records a probe result. A change to no response counts only when it is reported twice, because a busy machine may respond late and
    /// every change resets the approvals of a request.
    /// </summary>
    public void Record(Sighting sighting)
    {
        Pending--;
        IsRepeated |= Sightings.ContainsKey(sighting.By);
        if (sighting.Address != Reachability.Silent)
        {
            _unconfirmed.Remove(sighting.By);
        }
        else if (Sightings.TryGetValue(sighting.By, out var before) && before.Address != Reachability.Silent
            && _unconfirmed.Add(sighting.By))
        {
            return;
        }

        Sightings[sighting.By] = sighting;
    }

    /// <summary>The combined result. A response outranks a refused connection, which outranks no response.</summary>
    public Reachability Result =>
        Sightings.Values
            .Select(sighting => sighting.Address)
            .Where(address => address != Reachability.Unknown)
            .DefaultIfEmpty(Reachability.Unknown)
            .Min();
}
