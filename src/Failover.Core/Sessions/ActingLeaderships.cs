using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>The leaderships on which this process acts, and those that it released while the log still names it.</summary>
internal sealed class ActingLeaderships(MemberSettings settings, CoordinatorChannel channel, Action<SessionOutput> output)
{
    private readonly SortedDictionary<string, ActingLeadership> _acting = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, SessionMessage.Released> _released = new(StringComparer.Ordinal);

    /// <summary>Releases that were asked for before the promotion itself was applied here.</summary>
    private readonly SortedDictionary<string, SessionMessage.Release> _askedEarly = new(StringComparer.Ordinal);

    /// <summary>Leaderships that are over while the process may still run their services, although it must not outlive them.</summary>
    private readonly HashSet<(string Election, long Term)> _finishing = [];

    /// <summary>Whether nothing is held, and the log knows of every release.</summary>
    public bool IsEmpty => _acting.Count + _released.Count == 0;

    /// <summary>Whether services may still run that must end before the process has another session.</summary>
    public bool IsFinishing => _finishing.Count > 0;

    public bool Has(string election, long term) => _acting.TryGetValue(election, out var acting) && acting.Term == term;

    /// <summary>The log names this session as the leader. While the member stops, the leadership is released at once.</summary>
    public void Begin(string election, long term, VacancyCause cause, bool isStopping)
    {
        var known = (_acting.TryGetValue(election, out var acting) && acting.Term >= term)
            || (_released.TryGetValue(election, out var released) && released.Term >= term);
        if (known)
        {
            return;
        }

        if (isStopping)
        {
            var message = new SessionMessage.Released(election, term, VacancyCause.HandedOver, "the member stops", 0);
            _released[election] = message;
            channel.SendIfOpen(message);
            return;
        }

        _acting[election] = new ActingLeadership(term, null);
        output(new SessionOutput.LeadershipBegan(election, term));
        if (cause is not (VacancyCause.FirstElection or VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired))
        {
            // The coordinator measures the time since the release. Without one it has no use for this, least of all by the thousand.
            channel.SendIfOpen(new SessionMessage.Began(election, term));
        }

        if (_askedEarly.Remove(election, out var release) && release.Term == term)
        {
            AskedToRelease(release);
        }
    }

    /// <summary>The log no longer names this session as the leader in that term.</summary>
    public void Vacated(string election, long term, string reason)
    {
        if (_released.TryGetValue(election, out var released) && released.Term == term)
        {
            _released.Remove(election);
        }

        if (Has(election, term))
        {
            _acting.Remove(election);
            output(new SessionOutput.LeadershipEnded(election, term, reason));
        }
    }

    /// <summary>Ends what the state, which a snapshot has replaced, does not have.</summary>
    public void CompareWith(ClusterState state, SessionId session)
    {
        foreach (var (election, acting) in _acting.ToArray())
        {
            if (!IsNamed(state, session, election, acting.Term))
            {
                Vacated(election, acting.Term, "another term was found in the log");
            }
        }

        foreach (var (election, released) in _released.ToArray())
        {
            if (!IsNamed(state, session, election, released.Term))
            {
                _released.Remove(election);
            }
        }
    }

    /// <summary>The coordinator asks for a release.</summary>
    public void AskedToRelease(SessionMessage.Release release)
    {
        if (_released.TryGetValue(release.Election, out var released) && released.Term == release.Term)
        {
            channel.SendIfOpen(released);
        }
        else if (Has(release.Election, release.Term))
        {
            AskRelease(new SessionMessage.Released(release.Election, release.Term, release.Cause, release.Reason, 0));
        }
        else if (settings.Enrolments.Any(enrolment => enrolment.Election == release.Election))
        {
            // The promotion itself may not have been applied here yet.
            _askedEarly[release.Election] = release;
        }
    }

    /// <summary>Asks the application to release; after that the coordinator is sent this.</summary>
    public void AskRelease(SessionMessage.Released release)
    {
        if (_acting.TryGetValue(release.Election, out var acting) && acting.Term == release.Term && acting.Release is null)
        {
            _acting[release.Election] = acting with { Release = release };
            output(new SessionOutput.AskRelease(release.Election, release.Term, release.Reason ?? VacancyText.Of(release.Cause)));
        }
    }

    /// <summary>Asks the application to release everything, since the member stops.</summary>
    public void AskReleaseOfAll()
    {
        foreach (var (election, acting) in _acting.ToArray())
        {
            AskRelease(new SessionMessage.Released(election, acting.Term, VacancyCause.HandedOver, "the member stops", 0));
        }
    }

    /// <summary>The application has released a leadership; false if this member no longer acted on it.</summary>
    public bool Released(string election, long term)
    {
        if (!_acting.TryGetValue(election, out var acting) || acting.Term != term)
        {
            return false;
        }

        var message = acting.Release ?? new SessionMessage.Released(election, term, VacancyCause.Resigned, null, 0);
        _acting.Remove(election);
        _released[election] = message;
        output(new SessionOutput.LeadershipEnded(election, term, message.Reason ?? "released"));
        channel.SendIfOpen(message);
        return true;
    }

    /// <summary>The services of a leadership have ended; true if those were the last that had to.</summary>
    public bool Finished(string election, long term) => _finishing.Remove((election, term)) && _finishing.Count == 0;

    /// <summary>Says again what was released, on a new channel.</summary>
    public void SendReleased()
    {
        foreach (var released in _released.Values)
        {
            channel.SendIfOpen(released);
        }
    }

    /// <summary>The session is over, and whatever was held under it.</summary>
    public void EndAll(string reason)
    {
        foreach (var (election, acting) in _acting)
        {
            output(new SessionOutput.LeadershipEnded(election, acting.Term, reason));
            if (settings.EndsWithServicesOf.Contains(election))
            {
                _finishing.Add((election, acting.Term));
            }
        }

        _acting.Clear();
        _released.Clear();
        _askedEarly.Clear();
    }

    private static bool IsNamed(ClusterState state, SessionId session, string election, long term) =>
        state.Elections.TryGetValue(election, out var found) && found.Leader == session && found.Term == term;
}
