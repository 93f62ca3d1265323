using Failover.Audit;
using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Polls the members' public status, and records the vacancies, the outages and the whole audit trail. Thread-safe.</summary>
internal sealed class Observer : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();

    /// <summary>Each process's applied index at the previous poll.</summary>
    private readonly Dictionary<string, long> _indexes = [];

    private readonly Application _application;
    private readonly List<AuditRecord> _audit = [];
    private readonly PeriodicTimer _timer = new(Interval);
    private readonly Task _polling;

    /// <summary>The vacancies, by their identity without measurements.</summary>
    private readonly Dictionary<Vacancy, Vacancy> _vacancies = [];

    /// <summary>The vacancies before an election's first leader. The audit trail records only their end.</summary>
    private readonly HashSet<Problem> _firstVacancies = [];

    /// <summary>How long the current sender of notifications has been able to observe each open vacancy.</summary>
    private Dictionary<Vacancy, TimeSpan> _open = [];
    private Replica? _coordinator;

    public Observer(Application application, Journal journal)
    {
        _application = application;
        _polling = PollAsync(journal);
    }

    public IReadOnlyList<Vacancy> ReadVacancies()
    {
        lock (_lock)
        {
            return [.. _vacancies.Select(known => known.Value with { IsOpen = _open.ContainsKey(known.Key) })];
        }
    }

    /// <summary>Returns every problem so far, from all sources.</summary>
    public IReadOnlyList<Problem> ReadProblems()
    {
        lock (_lock)
        {
            var ledger = ReadLedger();
            var firstVacancies = _firstVacancies.Select(vacancy => vacancy with { Ended = ledger.FindEndOf(vacancy) });
            return [.. ledger.Problems, .. ledger.FailingWork, .. ledger.LeaderLosses, .. firstVacancies, .. _application.Problems.Read()];
        }
    }

    /// <summary>Includes everything that any member has applied by now.</summary>
    public AuditLedger ReadLedger()
    {
        lock (_lock)
        {
            ReadAudit();
            return new AuditLedger(_audit);
        }
    }

    /// <summary>Updates the vacancies, and adds the elapsed time to the open ones.</summary>
    public void Observe(TimeSpan elapsed)
    {
        lock (_lock)
        {
            ReadAudit();
            RecordOutages();
            RecordFirstVacancies();
            var now = TimeProvider.System.GetUtcNow();
            var connected = _application.Connected.ToArray();
            var coordinator = connected.FirstOrDefault(replica => replica.Operations.Status.Coordinator == replica.Member.Name);
            var earlier = coordinator == _coordinator ? _open : [];
            var found = connected.Length == 0 && _application.Replicas.Any(replica => replica.Member.IsRunning)
                ? [earlier.Keys.FirstOrDefault(vacancy => vacancy.Election is null) ?? new Vacancy(null, now)]
                : FindVacancies(coordinator?.Operations.Status.Elections ?? []);
            _coordinator = coordinator;
            _open = found.ToDictionary(vacancy => vacancy, vacancy => earlier.GetValueOrDefault(vacancy) + elapsed);
            foreach (var (vacancy, observed) in _open)
            {
                var longest = _vacancies.GetValueOrDefault(vacancy, vacancy).Observed;
                _vacancies[vacancy] = vacancy with { Observed = observed > longest ? observed : longest, LastSeen = now };
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _polling;
    }

    private static IEnumerable<Vacancy> FindVacancies(IEnumerable<ElectionStatus> elections)
    {
        foreach (var election in elections.Where(election => election.Leader is null))
        {
            yield return new Vacancy(election.Name, election.Since);
            if (election.Request is { } request)
            {
                yield return new Vacancy(election.Name, request.OpenedAt, request.Number);
            }
        }
    }

    /// <summary>Counts ticks instead of reading a clock, because the members could not send anything during a stall either.</summary>
    private async Task PollAsync(Journal journal)
    {
        try
        {
            while (await _timer.WaitForNextTickAsync())
            {
                Observe(Interval);
            }
        }
        catch (Exception error)
        {
            journal.Report("the status and the audit trail can be read", error.ToString());
        }
    }

    private void RecordOutages()
    {
        foreach (var replica in _application.Replicas)
        {
            var (status, process) = (replica.IsAlive ? replica.Operations.Status : null, replica.Member.ToString());
            var lacksMajority = status is not null && (IsWaitingForCommit(replica, process, status) || !status.HasSession);
            _application.Problems.Set("no-majority", replica.Member.Name, process, lacksMajority);
            foreach (var server in RandomCluster.Servers)
            {
                _application.Problems.Set("voter-down", server, process, status?.Voters?.Down.Contains(server) == true);
            }
        }
    }

    /// <summary>The status does not show a pending entry, so this reads the log.</summary>
    private bool IsWaitingForCommit(Replica replica, string process, ClusterStatus status)
    {
        var hasAdvanced = _indexes.GetValueOrDefault(process) != status.Index;
        _indexes[process] = status.Index;
        return !hasAdvanced && status.Coordinator == status.Member && replica.Driver.Log is { HasUnappliedEntry: true };
    }

    /// <summary>
    /// Reads every member, because a restarted coordinator has no session at first, and its successor reports what it saw meanwhile.
    /// </summary>
    private void RecordFirstVacancies() => _firstVacancies.UnionWith(
        from replica in _application.Connected
        from election in replica.Operations.Status.Elections
        where election is { Leader: null, History.Count: 0 }
        select new Problem("nobody-leads", election.Name, election.Since));

    private void ReadAudit()
    {
        // A process that has ended may be the only one that has applied the latest records.
        foreach (var record in _application.Replicas.SelectMany(replica => replica.Operations.ReadAudit(_audit.Count, 1000)))
        {
            if (record.Number != _audit.Count + 1)
            {
                throw new InvalidOperationException($"Audit record {record.Number} follows record {_audit.Count}.");
            }

            _audit.Add(record);
        }
    }
}
