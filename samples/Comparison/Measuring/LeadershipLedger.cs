using TaskDispatch.Records;

namespace Comparison.Measuring;

/// <summary>
/// Tracks who was the leader when, from the members' records and the injected faults. A process that is frozen or has exited does not count
/// as the leader, regardless of the log. Thread-safe.
/// </summary>
internal sealed class LeadershipLedger
{
    private readonly Lock _lock = new();
    private readonly SortedDictionary<long, Leadership> _leaderships = [];
    private readonly Dictionary<ProcessInstance, long> _exits = [];
    private readonly Dictionary<ProcessInstance, (long From, long? To)> _freezes = [];
    private readonly Dictionary<long, long> _plannedEnds = [];
    private readonly List<Lease> _leases = [];
    private readonly List<(ProcessInstance Instance, long At, long Term)> _observations = [];

    /// <summary>Adds record lines, in any order.</summary>
    public void Add(IEnumerable<RecordLine> lines)
    {
        lock (_lock)
        {
            foreach (var line in lines)
            {
                Add(line);
            }
        }
    }

    /// <summary>Records that a process exited.</summary>
    public void Exited(ProcessInstance instance, long at)
    {
        lock (_lock)
        {
            _exits.TryAdd(instance, at);
        }
    }

    /// <summary>Records that a handover or a graceful stop began in the latest term. Earlier vacancies remain unplanned.</summary>
    public void PlanEnd(long at)
    {
        lock (_lock)
        {
            _plannedEnds.TryAdd(_leaderships.Keys.LastOrDefault(), at);
        }
    }

    /// <summary>Records that a handover failed, so that a vacancy after that term is unplanned.</summary>
    public void CancelPlannedEnd(long term)
    {
        lock (_lock)
        {
            _plannedEnds.Remove(term);
        }
    }

    /// <summary>Records that a process was frozen.</summary>
    public void Frozen(ProcessInstance instance, long at)
    {
        lock (_lock)
        {
            _freezes[instance] = (at, null);
            foreach (var leadership in _leaderships.Values.Where(leadership => leadership.Instance == instance && leadership.Ended is null))
            {
                leadership.Freezes.Add((at, null));
            }
        }
    }

    /// <summary>Records that a process was resumed.</summary>
    public void Resumed(ProcessInstance instance, long at)
    {
        lock (_lock)
        {
            _freezes[instance] = (_freezes[instance].From, at);
        }
    }

    /// <summary>Returns the spans that had a leader, in order. The current span has no end.</summary>
    public IReadOnlyList<LeaderSpan> Spans()
    {
        lock (_lock)
        {
            List<LeaderSpan> spans = [];
            var leaderships = _leaderships.Values.ToArray();
            for (var i = 0; i < leaderships.Length; i++)
            {
                AddSpans(leaderships[i], i + 1 < leaderships.Length ? leaderships[i + 1].Began : null, spans);
            }

            return spans;
        }
    }

    /// <summary>
    /// Returns the vacancies since the first leader, in order, omitting those that ended by the given time. The last may be ongoing.
    /// </summary>
    public IReadOnlyList<Vacancy> Vacancies(long from, long now)
    {
        var spans = Spans();
        lock (_lock)
        {
            List<Vacancy> vacancies = [];
            for (var i = 0; i < spans.Count; i++)
            {
                if (spans[i].Ended is { } ended)
                {
                    vacancies.Add(ToVacancy(spans[i], ended, i + 1 < spans.Count ? spans[i + 1] : null, now));
                }
            }

            return [.. vacancies.Where(vacancy => vacancy.Until > from)];
        }
    }

    /// <summary>Whether a leader that began in the period did so while its predecessor still held the leadership.</summary>
    public bool HasOverlap(long from, long until)
    {
        lock (_lock)
        {
            return _leaderships.Values.Zip(_leaderships.Values.Skip(1))
                .Any(pair => pair.Second.Began >= from && pair.Second.Began < until && pair.First.LastAct > pair.Second.Began);
        }
    }

    /// <summary>Returns the leaders' leases, in order.</summary>
    public IReadOnlyList<Lease> Leases()
    {
        lock (_lock)
        {
            return
            [
                .. _leases.Select((lease, index) => lease with
                {
                    Ended = Math.Min(
                        Math.Min(lease.Expires, _exits.GetValueOrDefault(lease.Instance, long.MaxValue)),
                        _leases.ElementAtOrDefault(index + 1)?.Began ?? long.MaxValue),
                }),
            ];
        }
    }

    private Vacancy ToVacancy(LeaderSpan before, long ended, LeaderSpan? after, long now) => new()
    {
        Before = before,
        After = after,
        Began = ended,
        Until = after?.Began ?? now,
        WasPlanned = _plannedEnds.GetValueOrDefault(before.Term, long.MaxValue) <= ended,
        OldLeaderBack = after is null ? null : FindReturn(before.Instance, after),
    };

    /// <summary>Returns when a former leader first saw its successor, which proves that it was alive and back in the cluster.</summary>
    private long? FindReturn(ProcessInstance instance, LeaderSpan after)
    {
        var seen = _observations.Where(observation => observation.Instance == instance && observation.Term >= after.Term)
            .Select(observation => (long?)observation.At)
            .Min();
        return seen is { } at && _exits.GetValueOrDefault(instance, long.MaxValue) > at ? at : null;
    }

    private void Add(RecordLine line)
    {
        var instance = ProcessInstance.Of(line);
        switch (line.Kind)
        {
            case RecordKind.LeadershipBegan:
                _leaderships[line.Term!.Value] = new Leadership(line.Term.Value, instance, line.AtNanoseconds);
                break;
            case RecordKind.LeadershipEnded when _leaderships.TryGetValue(line.Term!.Value, out var leadership):
                leadership.Ended ??= line.AtNanoseconds;
                break;
            case RecordKind.Act when _leaderships.TryGetValue(line.Term!.Value, out var leadership):
                leadership.LastAct = Math.Max(leadership.LastAct, line.AtNanoseconds);
                EndFreeze(leadership, line.AtNanoseconds);
                break;
            case RecordKind.LeaderSeen when line.Leader is not null:
                _observations.Add((instance, line.AtNanoseconds, line.Term!.Value));
                break;
            case RecordKind.LeaseRenewed
                when _leases is [.., var last] && last.Instance == instance && line.AtNanoseconds - last.Renewed < Lease.Overdue:
                _leases[^1] = last with { Renewed = line.AtNanoseconds, Expires = line.EndNanoseconds!.Value };
                break;
            case RecordKind.LeaseRenewed:
                _leases.Add(new Lease(instance, line.AtNanoseconds, line.AtNanoseconds, line.EndNanoseconds!.Value));
                break;
        }
    }

    /// <summary>A resumed process counts as the leader again only from its next act, because it may have been replaced.</summary>
    private void EndFreeze(Leadership leadership, long at)
    {
        if (leadership.Freezes is [.., (var from, null)]
            && _freezes.GetValueOrDefault(leadership.Instance).To is { } resumedAt && at >= resumedAt)
        {
            leadership.Freezes[^1] = (from, at);
        }
    }

    private void AddSpans(Leadership leadership, long? next, List<LeaderSpan> spans)
    {
        long? exited = _exits.TryGetValue(leadership.Instance, out var exitedAt) ? exitedAt : null;

        // Min ignores nulls, and returns null if all are.
        var end = new[] { leadership.Ended, next, exited }.Min();
        var began = leadership.Began;
        foreach (var (from, to) in leadership.Freezes.Where(freeze => end is null || freeze.From < end))
        {
            spans.Add(new LeaderSpan(leadership.Term, leadership.Instance, began, from));
            if (to is null || to >= end)
            {
                return;
            }

            began = to.Value;
        }

        spans.Add(new LeaderSpan(leadership.Term, leadership.Instance, began, end));
    }

    private sealed class Leadership(long term, ProcessInstance instance, long began)
    {
        public long Term { get; } = term;

        public ProcessInstance Instance { get; } = instance;

        public long Began { get; } = began;

        public long? Ended { get; set; }

        /// <summary>When it last found that it held the leadership, and wrote.</summary>
        public long LastAct { get; set; }

        public List<(long From, long? To)> Freezes { get; } = [];
    }
}
