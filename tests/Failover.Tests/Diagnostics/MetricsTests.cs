using System.Diagnostics.Metrics;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Diagnostics;

/// <summary>The meter "Failover": names, units, values and tags.</summary>
public sealed class MetricsTests : IDisposable
{
    private static readonly Evidence FirstElection = new()
    {
        Cause = VacancyCause.FirstElection,
        LeaseHasRunOut = true,
        Candidates = [],
        Connected = 1,
        Quorum = 1,
        Members = 1,
    };

    private readonly ServiceProvider _provider = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly CurrentLease _lease = new();
    private readonly ClusterFeed _feed = new();
    private readonly FailoverMetrics _metrics;
    private readonly List<string> _measurements = [];
    private readonly MeterListener _listener = new();

    public MetricsTests()
    {
        var factory = _provider.GetRequiredService<IMeterFactory>();
        _metrics = new FailoverMetrics(() => _lease.Value?.Remaining, factory, "shop", () => _feed.State, () => new VoterHealth(5, ["n5"]));
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Name == FailoverMetrics.MeterName && instrument.Meter.Scope == factory)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Note(instrument, value, tags));
        _listener.SetMeasurementEventCallback<int>((instrument, value, tags, _) => Note(instrument, value, tags));
        _listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) => Note(instrument, value, tags));
        _listener.Start();
    }

    [Fact]
    public void A_late_renewal_is_counted_once_as_failed()
    {
        var time = new FakeTimeProvider();
        using var watchdog = new LeaseWatchdog(time);
        var threadPool = new ThreadPoolMonitor(Timing.Default.Lease, Timing.Default.Lease, time, _metrics, NullLogger.Instance);
        var keeper = new SessionLeaseKeeper(Timing.Default, time, watchdog, threadPool, _lease, _metrics, NullLogger.Instance, _ => { });
        var (session, lease) = (new SessionId("a", 1), TimeSpan.FromSeconds(2));

        keeper.Extend(session, time.GetElapsedTime(0) + lease);
        keeper.Extend(session, time.GetElapsedTime(0) + lease);
        time.Advance(2 * lease);
        keeper.Extend(session, time.GetElapsedTime(0) + lease);

        Assert.Collection(_measurements, Result("confirmed"), Result("confirmed"), Result("failed"));

        static Action<string> Result(string result) =>
            measurement => Assert.Contains($"failover.renewal.result={result}", measurement, StringComparison.Ordinal);
    }

    [Fact]
    public void Everything_is_measured_with_its_unit_and_tags()
    {
        _metrics.Renewed(confirmed: true);
        _metrics.Promoted(VacancyCause.CrashConfirmed, TimeSpan.FromMilliseconds(250));
        _metrics.SessionsCounted(3);
        _metrics.CoordinatorChanged();
        _metrics.ThreadPoolStarved();
        _metrics.LeadershipBegan("orders");
        _metrics.LeadershipEnded("orders");
        _metrics.SnapshotSized(512);
        _metrics.HandlerFailed("orders", "Audit");
        _metrics.ServiceStuck("orders");
        _metrics.StuckServiceEnded("orders");

        Assert.Equal(
            [
                "failover.renewals {renewal} 1 failover.renewal.result=confirmed",
                "failover.promotions {promotion} 1 failover.cause=crash_confirmed",
                "failover.vacancy.duration s 0.25 failover.cause=crash_confirmed",
                "failover.sessions {session} 3 ",
                "failover.coordinator.changes {change} 1 ",
                "failover.thread_pool.starvations {starvation} 1 ",
                "failover.leadership.held {leadership} 1 failover.election=orders",
                "failover.leadership.held {leadership} -1 failover.election=orders",
                "failover.snapshot.size By 512 ",
                "failover.handler.errors {error} 1 failover.election=orders,failover.handler=Audit",
                "failover.service.stuck {service} 1 failover.election=orders",
                "failover.service.stuck {service} -1 failover.election=orders",
            ],
            _measurements);
    }

    [Fact]
    public void An_unknown_time_without_a_leader_is_not_recorded()
    {
        _metrics.Promoted(VacancyCause.LeaseExpired, null);

        Assert.Equal(["failover.promotions {promotion} 1 failover.cause=lease_expired"], _measurements);
    }

    [Fact]
    public void The_remaining_lease_is_observed_while_there_is_one()
    {
        _listener.RecordObservableInstruments();
        Assert.Empty(_measurements);

        var time = new ManualTime();
        _lease.Value = new SessionLease(time, time.GetTimestampIn(TimeSpan.FromSeconds(2)), TimeSpan.FromSeconds(0.5));
        _listener.RecordObservableInstruments();

        Assert.Equal(["failover.lease.remaining s 1.5 "], _measurements);
    }

    [Fact]
    public void Voters_are_counted_as_up_only_while_this_member_has_a_valid_lease()
    {
        var time = new ManualTime();
        _metrics.Started([]);
        _lease.Value = new SessionLease(time, time.GetTimestampIn(TimeSpan.FromSeconds(2)), TimeSpan.FromSeconds(0.5));
        _listener.RecordObservableInstruments();
        _lease.Value = null;
        _listener.RecordObservableInstruments();

        Assert.Equal(
            [
                "failover.voters {voter} 5 ", "failover.voters.up {voter} 4 ", "failover.voters.failure_tolerance {voter} 1 ",
                "failover.voters {voter} 5 ", "failover.voters.up {voter} 0 ", "failover.voters.failure_tolerance {voter} 0 ",
            ],
            _measurements.Where(line => line.StartsWith("failover.voters", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_size_of_the_log_is_measured_when_it_is_collected()
    {
        var size = 4096L;
        _metrics.LogSize = () => size;
        _listener.RecordObservableInstruments();
        size = 8192;
        _listener.RecordObservableInstruments();

        Assert.Equal(["failover.log.size By 4096 ", "failover.log.size By 8192 "], _measurements);
    }

    [Fact]
    public void Requests_are_tagged_as_opened_or_escalated()
    {
        _metrics.RequestChanged("orders", RequestStep.Opened);
        _metrics.RequestChanged("orders", RequestStep.Escalated);

        Assert.Collection(
            _measurements,
            line => Assert.EndsWith("failover.request.change=opened", line, StringComparison.Ordinal),
            line => Assert.EndsWith("failover.request.change=escalated", line, StringComparison.Ordinal));
    }

    [Fact]
    public void A_request_is_counted_as_open_while_it_waits_and_this_member_has_a_valid_lease()
    {
        var (time, session) = (new ManualTime(), new SessionId("n1", 1));
        var lease = new SessionLease(time, time.GetTimestampIn(TimeSpan.FromSeconds(2)), TimeSpan.FromSeconds(0.5));
        Apply(new Command.OpenSession(new SessionState { Id = session, Process = Guid.Empty }));
        Apply(new Command.Register(session, [new Registration("orders", 0, new PromotionPolicy { Name = PromotionPolicy.OperatorApprovedName })]));
        Apply(new Command.OpenRequest("orders", 0, _feed.State.Elections["orders"].PolicyRevision, session, "asked", FirstElection));

        _lease.Value = lease;
        Assert.Equal("failover.requests.open {request} 1 failover.election=orders", Observe());
        _lease.Value = null;
        Assert.Equal("failover.requests.open {request} 0 failover.election=orders", Observe());
        _lease.Value = lease;
        Apply(new Command.CloseRequest("orders", 1, "no longer needed"));
        Assert.Equal("failover.requests.open {request} 0 failover.election=orders", Observe());

        // The series of a removed election ends, but not at 1, which an exporter could repeat.
        Apply(new Command.OpenRequest("orders", 0, _feed.State.Elections["orders"].PolicyRevision, session, "asked", FirstElection));
        Assert.Equal("failover.requests.open {request} 1 failover.election=orders", Observe());
        Apply(new Command.CloseSession(session, VacancyCause.Goodbye, "stopped"));
        Apply(new Command.Remove("orders", new OperatorNote("ann", "renamed", "key")));
        Assert.Equal("failover.requests.open {request} 0 failover.election=orders", Observe());
        _measurements.Clear();
        _listener.RecordObservableInstruments();
        Assert.DoesNotContain(_measurements, line => line.Contains("orders", StringComparison.Ordinal));

        string Observe() => Assert.Single(Collect("failover.requests.open"));
    }

    [Fact]
    public void Open_requests_are_counted_in_one_series_and_observed_after_the_elections_without_one()
    {
        var session = Connect();
        var policy = new PromotionPolicy { Name = PromotionPolicy.OperatorApprovedName };
        Apply(new Command.Register(session, [new Registration("a", 0, policy), new Registration("b", 0, policy)]));
        _metrics.Started(["a", "b"]);
        Assert.Equal(["failover.elections.awaiting_approval {election} 0 "], Collect("failover.elections.awaiting_approval"));

        Apply(new Command.OpenRequest("a", 0, _feed.State.Elections["a"].PolicyRevision, session, "asked", FirstElection));

        Assert.Equal(["failover.elections.awaiting_approval {election} 1 "], Collect("failover.elections.awaiting_approval"));
        Assert.Equal(
            ["failover.requests.open {request} 0 failover.election=b", "failover.requests.open {request} 1 failover.election=a"],
            Collect("failover.requests.open"));
        _lease.Value = null;
        Assert.Equal(["failover.elections.awaiting_approval {election} 0 "], Collect("failover.elections.awaiting_approval"));
    }

    [Fact]
    public void Vacancies_are_counted_and_named_until_the_election_has_a_leader_or_is_removed()
    {
        var session = Connect("led", "old");
        _metrics.Started(["led", "rejected"]);
        Apply(new Command.Promote("led", 0, session));

        Assert.Equal(["failover.elections.vacant {election} 2 "], Collect("failover.elections.vacant"));
        Assert.Equal([Open(1, "old"), Open(1, "rejected")], Collect("failover.vacancy.open").Order());

        Apply(new Command.CloseSession(session, VacancyCause.Goodbye, "stopped"));
        Apply(new Command.Remove("old", new OperatorNote("ann", "renamed", "key")));
        Assert.Equal([Open(0, "old"), Open(1, "led"), Open(1, "rejected")], Collect("failover.vacancy.open").Order());

        _lease.Value = null;
        Assert.Equal([Open(0, "led"), Open(0, "rejected")], Collect("failover.vacancy.open").Order());
        Assert.Equal(["failover.elections.vacant {election} 0 "], Collect("failover.elections.vacant"));

        static string Open(int value, string election) => $"failover.vacancy.open {{vacancy}} {value} failover.election={election}";
    }

    [Fact]
    public void Pauses_are_counted_by_whether_they_end_by_themselves()
    {
        Connect("a", "b", "c", "d");
        _metrics.Started([]);
        Apply(new Command.SetPause("a", new OperatorNote("ann", "maintenance", "1"), null));
        Apply(new Command.SetPause("b", new OperatorNote("ann", "maintenance", "2"), null));
        Apply(new Command.SetPause("c", new OperatorNote("ann", "maintenance", "3"), 60_000));

        Assert.Equal(
            ["failover.elections.paused {election} 2 failover.pause=indefinite", "failover.elections.paused {election} 1 failover.pause=timed"],
            Collect("failover.elections.paused"));
    }

    public void Dispose()
    {
        _listener.Dispose();
        _metrics.Dispose();
        _provider.Dispose();
    }

    /// <summary>Gives this member a lease and a session that is a candidate of the elections.</summary>
    private SessionId Connect(params string[] elections)
    {
        var (time, session) = (new ManualTime(), new SessionId("n1", 1));
        _lease.Value = new SessionLease(time, time.GetTimestampIn(TimeSpan.FromSeconds(2)), TimeSpan.FromSeconds(0.5));
        Apply(new Command.OpenSession(new SessionState { Id = session, Process = Guid.Empty }));
        Apply(new Command.Register(session, [.. elections.Select(name => new Registration(name, 0, PromotionPolicy.Automatic))]));
        return session;
    }

    private void Apply(Command command) =>
        _feed.State = StateMachine.Apply(_feed.State, _feed.State.Index + 1, 1, new LogEntry("n1", default, [command])).State;

    private string[] Collect(string instrument)
    {
        _measurements.Clear();
        _listener.RecordObservableInstruments();
        return [.. _measurements.Where(line => line.StartsWith($"{instrument} ", StringComparison.Ordinal))];
    }

    private void Note<T>(Instrument instrument, T value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
        where T : struct, IFormattable
    {
        Assert.Equal(new KeyValuePair<string, object?>("failover.cluster", "shop"), tags[0]);
        var list = string.Join(",", tags[1..].ToArray().Select(tag => $"{tag.Key}={tag.Value}"));
        _measurements.Add(FormattableString.Invariant($"{instrument.Name} {instrument.Unit} {value} {list}"));
    }
}
