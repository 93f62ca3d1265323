using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Driver;

/// <summary>The reporters of member n1 with a fake clock. Its application has only the election e0.</summary>
internal sealed class ReporterHarness : IDisposable
{
    private readonly FailoverMetrics _metrics = new(() => null);
    private readonly LogRecorder _logs = new();
    private readonly FakeTimeProvider _time = new();
    private readonly ClusterEventReporter _reporter;

    public ReporterHarness(bool isVoter = true, IEnumerable<Registration>? registrations = null)
    {
        var member = new MemberSettings
        {
            Member = "n1",
            Process = Process,
            Timing = Timing.Default,
            Registrations = [.. registrations ?? []],
        };
        var coordinator = new CoordinatorSettings { Self = "n1", Members = isVoter ? ["n1", "n2"] : ["n2"], Timing = Timing.Default };
        var start = new HostStart(new HostOwner(), _time, NullLogger.Instance);
        Context = new DriverContext(new DriverSettings(member, coordinator), new ClusterFeed(), start, _time, NullLogger.Instance);
        _reporter = new ClusterEventReporter(Context, election => election == "e0", _metrics, _logs, _logs);
    }

    public static Guid Process { get; } = Guid.NewGuid();

    public DriverContext Context { get; }

    public bool IsCoordinator { get; set; }

    public ClusterState State { get; private set; } = ClusterState.Initial;

    /// <summary>Applies one entry with the changed elections.</summary>
    public void Apply(IEnumerable<ElectionState> changed, params ClusterEvent[] events) =>
        Apply(changed.Aggregate(State.Elections, (table, election) => table.With(election)), events);

    public void Apply(ElectionTable elections, params ClusterEvent[] events)
    {
        Context.Feed.State = State = State with { Elections = elections };
        _reporter.Report(State, events, isNew: true, IsCoordinator);
        _reporter.Complete(State);
    }

    public void OpenSession(SessionState session) => State = State with
    {
        Members = State.Members.SetItem(session.Id.Member, new MemberState { Name = session.Id.Member, Session = session }),
    };

    /// <summary>Creates elections that n2 leads, and discards what is logged about them.</summary>
    public void Start(int count)
    {
        Apply(Enumerable.Range(0, count).Select(number => Promoted(new ElectionState { Name = $"e{number}" }, "n2")));
        Take(afterMs: 60_000);
    }

    /// <summary>The elections in a range of numbers.</summary>
    public IEnumerable<ElectionState> Elections(int first, int count) =>
        Enumerable.Range(first, count).Select(number => State.Elections[$"e{number}"]);

    /// <summary>Lets time pass, and returns the events above Debug since the last call.</summary>
    public string[] Take(int afterMs = 0)
    {
        _time.Advance(TimeSpan.FromMilliseconds(afterMs));
        return
        [
            .. _logs.Collector.GetSnapshot(clear: true).Where(record => record.Level > LogLevel.Debug)
                .Select(record => $"{record.Level} {record.Id.Id} {record.Message}"),
        ];
    }

    public static ElectionState Vacated(ElectionState election, VacancyCause cause, int? detectionMs = null, string? reason = null) =>
        election with { Leader = null, Cause = cause, DetectionMs = detectionMs, Reason = reason };

    /// <summary>Promotes a member after a recorded vacancy.</summary>
    public static ElectionState Promoted(ElectionState election, string member, double vacantMs = 100)
    {
        var record = new TermRecord(election.Term + 1, new SessionId(member, 1), election.Cause, default)
        {
            VacantMs = vacantMs,
            DetectionMs = election.DetectionMs,
        };
        return election with { Leader = record.Leader, Term = record.Term, History = election.History.Add(record), Reason = null };
    }

    public void Dispose()
    {
        _metrics.Dispose();
        _logs.Dispose();
    }
}
