using Failover.Elections;
using Failover.Membership;
using Failover.Sessions;

namespace Failover.Driver;

/// <summary>Notifies the application's elections of state changes. For the loop thread only.</summary>
internal sealed class ElectionNotifier(MemberSettings member, MemberSession session, ClusterFeed feed)
{
    /// <summary>Each observer with the application's spelling of its election, which may differ in case from the cluster's.</summary>
    private readonly Dictionary<string, (string Name, IElectionObserver Observer)> _observers = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether the replay of the log has ended. Until then, no change is published.</summary>
    private bool _isCaughtUp;

    /// <summary>The coordinator when the current state was last due to be published.</summary>
    private string? _coordinator;

    /// <summary>When to publish the current state if no more entries arrive; null once it has been published.</summary>
    public TimeSpan? PublishDueAt { get; private set; }

    /// <summary>Adds an election's observer, unless it has one, and publishes the state that it has missed.</summary>
    public void Add(string election, IElectionObserver observer)
    {
        if (_observers.TryAdd(election, (election, observer))
            && _isCaughtUp
            && feed.State.Elections.GetValueOrDefault(election) is { Term: > 0 } known)
        {
            observer.OnChanged(ElectionSnapshots.Of(feed.State, known, session.Id));
        }
    }

    public void Remove(string election) => _observers.Remove(election);

    /// <summary>Returns an election's observer; null if the application has no such election.</summary>
    public IElectionObserver? Find(string election) =>
        _observers.TryGetValue(election, out var own) && own.Name == election ? own.Observer : null;

    /// <summary>
    /// Whether the entry being applied is new rather than replayed. Until its session opens, this process replays history, and the
    /// application sees only the result. A member that gets no session publishes the state once the log has been idle for a lease under the
    /// same coordinator. With no coordinator or a new one, other members may have later entries.
    /// </summary>
    public bool IsNewEntry(TimeSpan now)
    {
        if (!_isCaughtUp)
        {
            PublishDueAt = now + member.Timing.Lease;
        }

        return _isCaughtUp;
    }

    /// <summary>
    /// Publishes the changes of an entry, or of a snapshot (no events), or the current state when this process gets its first session.
    /// </summary>
    public void PublishChanges(ClusterState before, IReadOnlyList<ClusterEvent>? events)
    {
        if (before.Origin is not null && before.Origin != feed.State.Origin)
        {
            SwitchHistory(before);
        }
        else if (_isCaughtUp)
        {
            Publish(events is null ? ChangesSince(before) : ChangesOf(events));
        }
        else if (feed.State.SessionOf(member.Member)?.Process == member.Process)
        {
            PublishCurrent();
        }
    }

    /// <inheritdoc cref="IElectionObserver.OnLeaseExpired" />
    public void OnLeaseExpired(long incarnation)
    {
        foreach (var (_, observer) in _observers.Values)
        {
            observer.OnLeaseExpired(incarnation);
        }
    }

    /// <summary>Publishes the current state when it is due.</summary>
    public void Tick(TimeSpan now)
    {
        if (PublishDueAt is not { } due || now < due)
        {
            return;
        }

        if (feed.Coordinator is { } coordinator && coordinator == _coordinator)
        {
            PublishCurrent();
        }
        else
        {
            _coordinator = feed.Coordinator;
            PublishDueAt = now + member.Timing.Lease;
        }
    }

    private void PublishCurrent()
    {
        _isCaughtUp = true;
        PublishDueAt = null;
        var state = feed.State;
        Publish(state.Elections.Values.Where(election => election.Term > 0)
            .Select(election => ElectionSnapshots.Of(state, election, session.Id)));
    }

    /// <summary>Terms and leaders of different histories cannot be compared, so every election starts over from the new state.</summary>
    private void SwitchHistory(ClusterState before)
    {
        foreach (var (_, observer) in _observers.Values)
        {
            observer.OnHistoryEnded();
        }

        if (_isCaughtUp)
        {
            Publish(before.Elections.Values
                .Where(election => election.Term > 0 && feed.State.Elections.GetValueOrDefault(election.Name) is not { Term: > 0 })
                .Select(election => new ElectionSnapshot { Election = election.Name, Term = 0, Cause = VacancyCause.FirstElection }));
            PublishCurrent();
        }
    }

    private void Publish(IEnumerable<ElectionSnapshot> changes)
    {
        // An earlier release accepted both spellings as two elections. In that case, only the exact one counts.
        ElectionSnapshot[] known =
        [
            .. changes.Where(snapshot => _observers.TryGetValue(snapshot.Election, out var own)
                && (own.Name == snapshot.Election || !feed.State.Elections.ContainsKey(own.Name))),
        ];
        foreach (var snapshot in known)
        {
            var observer = _observers[snapshot.Election].Observer;
            if (ElectionSnapshots.WithoutRollback(snapshot, observer.Current, feed.State) is { } next)
            {
                observer.OnChanged(next);
            }
        }
    }

    private IEnumerable<ElectionSnapshot> ChangesSince(ClusterState before)
    {
        var state = feed.State;

        // A removed election stays vacant in its last term until it has a leader again, so that watchers never see a term fall.
        foreach (var led in before.Elections.Values.Where(election => !election.IsVacant))
        {
            if (state.Elections.GetValueOrDefault(led.Name) is not { Term: > 0 })
            {
                yield return new ElectionSnapshot { Election = led.Name, Term = led.Term, Cause = VacancyCause.Operator };
            }
        }

        foreach (var election in state.Elections.Values.Where(election => election.Term > 0))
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
