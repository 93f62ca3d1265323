using Failover.Diagnostics;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Hosting.Driver;

/// <summary>Tells the application's elections how their state changed. For the loop thread only.</summary>
/// <param name="member">This member.</param>
/// <param name="session">Knows which session is this member's.</param>
/// <param name="feed">The newest state.</param>
internal sealed class ElectionNotifier(MemberSettings member, MemberSession session, ClusterFeed feed)
{
    private readonly Dictionary<string, IElectionObserver> _observers = new(StringComparer.Ordinal);
    private bool _knowsPresent;

    /// <summary>Who coordinated when the present state was last due.</summary>
    private string? _coordinator;

    /// <summary>When the present state is due without further news; null once it was told.</summary>
    public TimeSpan? PresentDueAt { get; private set; }

    /// <summary>Adds an election's observer.</summary>
    public void Add(string election, IElectionObserver observer) => _observers.Add(election, observer);

    /// <summary>The observer of an election; null where the application has no such election.</summary>
    public IElectionObserver? Find(string election) => _observers.GetValueOrDefault(election);

    /// <summary>
    /// Whether what is being applied is news to this process. Until its own session is open it reads what happened without it, of which
    /// applications learn only the outcome. A member that gets no session tells them when the log has been quiet for a lease under one
    /// coordinator: without one, or under one that has just begun, the others may know more.
    /// </summary>
    public bool IsNews(TimeSpan now)
    {
        if (!_knowsPresent)
        {
            PresentDueAt = now + member.Timing.Lease;
        }

        return _knowsPresent;
    }

    /// <summary>Tells what an applied entry changed, or, once this process has a session, the state that it found.</summary>
    /// <param name="before">The state before it.</param>
    /// <param name="events">What changed; null where a snapshot replaced the state.</param>
    public void TellChanges(ClusterState before, IReadOnlyList<ClusterEvent>? events)
    {
        if (before.Origin is not null && before.Origin != feed.State.Origin)
        {
            SwitchHistory(before);
        }
        else if (_knowsPresent)
        {
            Tell(events is null ? ChangesSince(before) : ChangesOf(events));
        }
        else if (feed.State.SessionOf(member.Member)?.Process == member.Process)
        {
            TellPresent();
        }
    }

    /// <summary>Tells the present state when it is due.</summary>
    public void Tick(TimeSpan now)
    {
        if (PresentDueAt is not { } due || now < due)
        {
            return;
        }

        if (feed.Coordinator is { } coordinator && coordinator == _coordinator)
        {
            TellPresent();
        }
        else
        {
            _coordinator = feed.Coordinator;
            PresentDueAt = now + member.Timing.Lease;
        }
    }

    private void TellPresent()
    {
        _knowsPresent = true;
        PresentDueAt = null;
        var state = feed.State;
        Tell(state.Elections.Values.Where(election => election.Term > 0).Select(election => ElectionSnapshots.Of(state, election, session.Id)));
    }

    /// <summary>Terms and leaders of different histories cannot be compared, so every election starts over from the new state.</summary>
    private void SwitchHistory(ClusterState before)
    {
        foreach (var observer in _observers.Values)
        {
            observer.OnHistoryEnded();
        }

        if (_knowsPresent)
        {
            Tell(before.Elections.Values
                .Where(election => election.Term > 0 && feed.State.Elections.GetValueOrDefault(election.Name) is not { Term: > 0 })
                .Select(election => new ElectionSnapshot { Election = election.Name, Term = 0, Cause = VacancyCause.FirstElection }));
            TellPresent();
        }
    }

    private void Tell(IEnumerable<ElectionSnapshot> changes)
    {
        ElectionSnapshot[] known = [.. changes.Where(snapshot => _observers.ContainsKey(snapshot.Election))];
        var many = ManyVacancies.Of(known.Where(snapshot => snapshot.IsVacant).Select(snapshot => snapshot.Cause));
        foreach (var snapshot in known)
        {
            _observers[snapshot.Election].OnChanged(snapshot, snapshot.IsVacant ? many : null);
        }
    }

    private IEnumerable<ElectionSnapshot> ChangesSince(ClusterState before)
    {
        var state = feed.State;
        foreach (var election in state.Elections.Values)
        {
            var known = before.Elections.GetValueOrDefault(election.Name);
            if (known is null || known.Term != election.Term || known.Leader != election.Leader)
            {
                foreach (var snapshot in ElectionSnapshots.Missed(state, election, known?.Term ?? 0, session.Id))
                {
                    yield return snapshot;
                }
            }
        }
    }

    private IEnumerable<ElectionSnapshot> ChangesOf(IReadOnlyList<ClusterEvent> events)
    {
        foreach (var change in events)
        {
            var snapshot = change switch
            {
                ClusterEvent.Vacated vacated => ElectionSnapshots.Of(feed.State, vacated),
                ClusterEvent.Promoted promoted => ElectionSnapshots.Of(feed.State, promoted, session.Id),
                _ => null,
            };
            if (snapshot is not null)
            {
                yield return snapshot;
            }
        }
    }
}
