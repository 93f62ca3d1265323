using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text.Json;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Diagnostics;

/// <summary>The meter <c>Failover</c>. Names and units follow OpenTelemetry's conventions. Safe to use from any thread.</summary>
internal sealed class FailoverMetrics : IDisposable
{
    public const string MeterName = "Failover";

    private const string ElectionTag = "failover.election";
    private const string CauseTag = "failover.cause";

    /// <summary>Covers everything from a confirmed crash to a one-minute approval. The first default bucket would end at 5 s.</summary>
    private static readonly double[] VacancyBuckets = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];

    /// <summary>Covers everything from an empty query to the longest interval.</summary>
    private static readonly double[] RoundBuckets = [.. VacancyBuckets, 120, 300, 900, 1800, 3600];

    private readonly KeyValuePair<string, object?> _cluster;
    private readonly Func<TimeSpan?> _leaseRemaining;
    private readonly Func<ClusterState>? _state;
    private readonly Func<VoterHealth>? _voters;
    private readonly GuardedMeter _meter;
    private readonly GuardedMeter.Recorder<long> _renewals;
    private readonly GuardedMeter.Recorder<long> _promotions;
    private readonly GuardedMeter.Recorder<double> _vacancyDuration;
    private readonly GuardedMeter.Recorder<int> _sessions;
    private readonly GuardedMeter.Recorder<long> _coordinatorChanges;
    private readonly GuardedMeter.Recorder<int> _leadershipsHeld;
    private readonly GuardedMeter.Recorder<long> _snapshotSize;
    private readonly GuardedMeter.Recorder<long> _handlerErrors;
    private readonly GuardedMeter.Recorder<long> _serviceFailures;
    private readonly GuardedMeter.Recorder<int> _stuckServices;
    private readonly GuardedMeter.Recorder<double> _roundDuration;
    private readonly GuardedMeter.Recorder<long> _lastCompletedRound;
    private readonly ConcurrentQueue<LimitedLoop> _limitedLoops = [];
    private readonly ConcurrentDictionary<string, bool> _isKeySourceFailing = [];
    private readonly GuardedMeter.Recorder<long> _requests;
    private readonly GuardedMeter.Recorder<long> _refusedRaftTerms;
    private readonly GuardedMeter.Recorder<long> _alerts;
    private readonly GuardedMeter.Recorder<int> _failingAuditSinks;
    private readonly GuardedMeter.Recorder<long> _starvations;
    private readonly ElectionFlags _openRequests = new();
    private readonly ElectionFlags _openVacancies = new();
    private HashSet<string> _configuredElections = [];
    private Func<long>? _logSize;
    private ICertificateValidity? _certificates;
    private bool _isStarted;

    /// <summary>Creates the instruments.</summary>
    /// <param name="leaseRemaining">The source of <c>failover.lease.remaining</c>. Returns null without a session.</param>
    /// <param name="meterFactory">The host's factory, or null to create a meter.</param>
    /// <param name="clusterId">The <c>failover.cluster</c> tag of every measurement.</param>
    /// <param name="state">The source of the gauges of requests, vacancies and pauses.</param>
    /// <param name="voters">The source of the <c>failover.voters</c> gauges.</param>
    public FailoverMetrics(
        Func<TimeSpan?> leaseRemaining,
        IMeterFactory? meterFactory = null,
        string clusterId = "",
        Func<ClusterState>? state = null,
        Func<VoterHealth>? voters = null)
    {
        _cluster = new KeyValuePair<string, object?>("failover.cluster", clusterId);
        _leaseRemaining = leaseRemaining;
        _state = state;
        _voters = voters;
        _meter = new GuardedMeter(meterFactory?.Create(MeterName) ?? new Meter(MeterName));
        _renewals = _meter.CreateCounter<long>("failover.renewals", "{renewal}", "Renewals of this member's session, by result.");
        _promotions = _meter.CreateCounter<long>("failover.promotions", "{promotion}", "Promotions applied here, by cause.");
        _vacancyDuration = _meter.CreateHistogram(
            "failover.vacancy.duration",
            "s",
            "Time for which an election had no leader, by cause.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = VacancyBuckets });
        _sessions = _meter.CreateGauge<int>("failover.sessions", "{session}", "Open sessions of the cluster.");
        _coordinatorChanges = _meter.CreateCounter<long>("failover.coordinator.changes", "{change}", "Changes of the coordinator.");
        _leadershipsHeld = _meter.CreateUpDownCounter<int>("failover.leadership.held", "{leadership}", "Leaderships of this process.");
        _meter.CreateObservableGauge("failover.log.size", ObserveLogSize, "By", "Size of the data directory on disk.");
        _snapshotSize = _meter.CreateGauge<long>("failover.snapshot.size", "By", "Size of the last snapshot.");
        _handlerErrors = _meter.CreateCounter<long>("failover.handler.errors", "{error}", "Leadership handlers that threw.");
        _serviceFailures = _meter.CreateCounter<long>("failover.service.failures", "{failure}", "Failures of leader services.");
        _stuckServices = _meter.CreateUpDownCounter<int>("failover.service.stuck", "{service}", "Leader services that do not stop.");
        _roundDuration = _meter.CreateHistogram(
            "failover.round.duration",
            "s",
            "Duration of each attempt of a loop's round, by result.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = RoundBuckets });
        _lastCompletedRound = _meter.CreateGauge<long>("failover.round.last_completed", "s", "Unix time of a loop's last completed round.");
        _meter.CreateObservableGauge(
            "failover.round.longest_wait", ObserveLongestWaits, "s", "Time for which a loop's oldest waiting round has waited for a slot.");
        _meter.CreateObservableGauge(
            "failover.key_source.failing", ObserveKeySources, "{source}", "Whether the latest read of a group's keys failed.");
        _requests = _meter.CreateCounter<long>("failover.requests", "{request}", "Promotion requests that were opened or escalated.");
        _meter.CreateObservableGauge(
            "failover.requests.open", ObserveOpenRequests, "{request}", "Promotion requests that are waiting for an operator.");
        _meter.CreateObservableGauge(
            "failover.vacancy.open", () => Observe(_openVacancies, FindVacancies()), "{vacancy}", "Whether an election has no leader.");
        _meter.CreateObservableGauge("failover.elections.vacant", ObserveVacant, "{election}", "Elections that have no leader.");
        _meter.CreateObservableGauge(
            "failover.elections.awaiting_approval", ObserveAwaitingApproval, "{election}", "Elections that have an open request.");
        _meter.CreateObservableGauge("failover.elections.paused", ObservePaused, "{election}", "Elections that are paused.");
        _refusedRaftTerms = _meter.CreateCounter<long>(
            "failover.raft_terms.refused", "{message}", "Messages rejected for their Raft term, by member.");
        _alerts = _meter.CreateCounter<long>("failover.alerts", "{alert}", "Alert delivery attempts, by receiver and result.");
        _failingAuditSinks = _meter.CreateUpDownCounter<int>(
            "failover.audit_sink.failing", "{sink}", "Audit files and sinks whose latest call failed or hangs.");
        _starvations = _meter.CreateCounter<long>(
            "failover.thread_pool.starvations", "{starvation}", "Waits for the thread pool that outlasted the lease.");
        _meter.CreateObservableGauge("failover.voters", () => ObserveVoters(health => health.Total), "{voter}", "Voters of the cluster.");
        _meter.CreateObservableGauge(
            "failover.voters.up", () => ObserveVoters(health => WhileConnected(health.Up)), "{voter}", "Voters that have a session.");
        _meter.CreateObservableGauge(
            "failover.voters.failure_tolerance",
            () => ObserveVoters(health => WhileConnected(health.FailureTolerance)),
            "{voter}",
            "Voters that may still fail before the cluster loses its majority.");
        _meter.CreateObservableGauge("failover.lease.remaining", ObserveLease, "s", "Remaining time of this member's lease.");
        _meter.CreateObservableGauge(
            "failover.certificate.remaining", ObserveCertificate, "s", "Time until the earliest expiry in the certificate chain.");
        _meter.CreateObservableGauge(
            "failover.certificate.lifetime", ObserveLifetime, "s", "Time from the certificate's start to its chain's earliest expiry.");
    }

    /// <summary>The source of <c>failover.certificate.remaining</c>; null without TLS.</summary>
    public ICertificateValidity? Certificates
    {
        get => Volatile.Read(ref _certificates);
        set => Volatile.Write(ref _certificates, value);
    }

    /// <summary>Measures <c>failover.log.size</c> at each collection; null before the member starts.</summary>
    public Func<long>? LogSize
    {
        get => Volatile.Read(ref _logSize);
        set => Volatile.Write(ref _logSize, value);
    }

    /// <summary>Null without a valid lease, so that gauges report 0: what this member last saw may have changed since.</summary>
    private ClusterState? CurrentState => _leaseRemaining() > TimeSpan.Zero ? _state?.Invoke() : null;

    /// <summary>
    /// Initializes the series to 0 at startup. Alert rules would miss the first event of a series that began with that event.
    /// </summary>
    public void Started(IEnumerable<string> elections)
    {
        Volatile.Write(ref _isStarted, true);
        Volatile.Write(ref _configuredElections, [.. elections]);
        _starvations.Record(0, _cluster);
        foreach (var election in _configuredElections)
        {
            _leadershipsHeld.Record(0, _cluster, Election(election));
            _requests.Record(0, _cluster, Election(election), Change("opened"));
            _serviceFailures.Record(0, _cluster, Election(election));
            _openRequests.Add(election);
        }
    }

    public void Renewed(bool confirmed) =>
        _renewals.Record(1, _cluster, new KeyValuePair<string, object?>("failover.renewal.result", confirmed ? "confirmed" : "failed"));

    /// <summary>Counts a promotion, and records the time without a leader if it is known.</summary>
    public void Promoted(VacancyCause cause, TimeSpan? withoutLeader)
    {
        var tag = Cause(cause);
        _promotions.Record(1, _cluster, tag);
        if (withoutLeader is { } known)
        {
            _vacancyDuration.Record(known.TotalSeconds, _cluster, tag);
        }
    }

    /// <summary>Counts a request that was opened or escalated.</summary>
    public void RequestChanged(string election, RequestStep step) =>
        _requests.Record(1, _cluster, Election(election), Change(step == RequestStep.Opened ? "opened" : "escalated"));

    public void SessionsCounted(int open) => _sessions.Record(open, _cluster);

    public void ThreadPoolStarved() => _starvations.Record(1, _cluster);

    public void CoordinatorChanged() => _coordinatorChanges.Record(1, _cluster);

    public void LeadershipBegan(string election) => _leadershipsHeld.Record(1, _cluster, Election(election));

    public void LeadershipEnded(string election) => _leadershipsHeld.Record(-1, _cluster, Election(election));

    public void RaftTermRefused(string member) =>
        _refusedRaftTerms.Record(1, _cluster, new KeyValuePair<string, object?>("failover.member", member));

    /// <summary>Initializes a receiver's failure count to 0.</summary>
    public void AlertReceiverAdded(string receiver) => _alerts.Record(0, _cluster, Receiver(receiver), AlertResult(isDelivered: false));

    public void AlertSent(string receiver, bool isDelivered) => _alerts.Record(1, _cluster, Receiver(receiver), AlertResult(isDelivered));

    /// <summary>Initializes a sink's series to 0.</summary>
    public void AuditSinkAdded(string sink) => _failingAuditSinks.Record(0, _cluster, Sink(sink));

    /// <summary>Call it only when a sink begins or ceases to fail.</summary>
    public void AuditSinkChanged(string sink, bool isFailing) => _failingAuditSinks.Record(isFailing ? 1 : -1, _cluster, Sink(sink));

    public void SnapshotSized(long bytes) => _snapshotSize.Record(bytes, _cluster);

    public void HandlerFailed(string election, string handler) =>
        _handlerErrors.Record(1, _cluster, Election(election), new KeyValuePair<string, object?>("failover.handler", handler));

    public void ServiceFailed(string election) => _serviceFailures.Record(1, _cluster, Election(election));

    /// <summary>Records one attempt of a round.</summary>
    public void RoundEnded(
        string election, PartitionInfo? partition, string round, RoundResult result, TimeSpan duration, TimeProvider time)
    {
        if (!_roundDuration.IsEnabled && !_lastCompletedRound.IsEnabled)
        {
            return;
        }

        var electionTag = LoopElection(election, partition);
        var roundTag = Round(round);
        _roundDuration.Record(duration.TotalSeconds, _cluster, electionTag, roundTag, Result(result));
        if (result == RoundResult.Completed)
        {
            _lastCompletedRound.Record(time.GetUtcNow().ToUnixTimeSeconds(), _cluster, electionTag, roundTag);
        }
    }

    /// <summary>Starts a loop's series of <c>failover.round.longest_wait</c>. Call it once, for any of its keys or partitions.</summary>
    public void LimitedLoopAdded(string election, PartitionInfo? partition, string round, Func<TimeSpan> longestWait) =>
        _limitedLoops.Enqueue(new LimitedLoop(LoopElection(election, partition), Round(round), longestWait));

    public void ServiceStuck(string election) => _stuckServices.Record(1, _cluster, Election(election));

    public void StuckServiceEnded(string election) => _stuckServices.Record(-1, _cluster, Election(election));

    public void KeySourceChanged(string group, bool isFailing) => _isKeySourceFailing[NameSyntax.AllOf(group)] = isFailing;

    /// <inheritdoc />
    public void Dispose() => _meter.Dispose();

    /// <summary>A counter's series cannot end, so the elections of a group, which come and go, share one.</summary>
    private static KeyValuePair<string, object?> Election(string election) =>
        new(ElectionTag, NameSyntax.GroupOf(election) is { } group ? NameSyntax.AllOf(group) : election);

    /// <summary>A set's partitions share the series of a loop, which would otherwise exceed an exporter's limit.</summary>
    private static KeyValuePair<string, object?> LoopElection(string election, PartitionInfo? partition) =>
        Election(partition is null ? election : $"{partition.Set}.*");

    private static KeyValuePair<string, object?> Round(string round) => new("failover.round", round);

    private static KeyValuePair<string, object?> Receiver(string receiver) => new("failover.receiver", receiver);

    private static KeyValuePair<string, object?> Sink(string sink) => new("failover.sink", sink);

    private static KeyValuePair<string, object?> AlertResult(bool isDelivered) =>
        new("failover.alert.result", isDelivered ? "taken" : "failed");

    private static KeyValuePair<string, object?> Result(RoundResult result) => new("failover.round.result", result switch
    {
        RoundResult.Completed => "completed",
        RoundResult.Failed => "failed",
        _ => "stopped",
    });

    private static KeyValuePair<string, object?> Change(string change) => new("failover.request.change", change);

    /// <summary>The name of a cause in metrics and traces.</summary>
    public static string NameOf(VacancyCause cause) => JsonNamingPolicy.SnakeCaseLower.ConvertName(cause.ToString());

    private static KeyValuePair<string, object?> Cause(VacancyCause cause) => new(CauseTag, NameOf(cause));

    private IEnumerable<ElectionState> ElectionsWhere(Func<ElectionState, bool> condition) =>
        CurrentState?.Elections.Values.Where(condition) ?? [];

    /// <summary>Includes the configured elections that do not exist, for example because their registration was rejected.</summary>
    private IEnumerable<string> FindVacancies() => CurrentState is { Elections: var elections }
        ? elections.Values.Where(election => election.IsVacant).Select(election => election.Name)
            .Concat(Volatile.Read(ref _configuredElections).Where(name => !elections.ContainsKey(name)))
        : [];

    private IEnumerable<Measurement<int>> ObserveOpenRequests() =>
        Observe(_openRequests, ElectionsWhere(election => election.Request is not null).Select(election => election.Name));

    private IEnumerable<Measurement<int>> Observe(ElectionFlags flags, IEnumerable<string> flagged) => flags
        .Observe(flagged, Exists)
        .Select(series => new Measurement<int>(series.Value ? 1 : 0, _cluster, new(ElectionTag, series.Key)));

    private bool Exists(string election) =>
        _state is null || _state().Elections.ContainsKey(election) || Volatile.Read(ref _configuredElections).Contains(election);

    private IEnumerable<Measurement<int>> ObserveVacant() =>
        Volatile.Read(ref _isStarted) ? [new Measurement<int>(FindVacancies().Count(), _cluster)] : [];

    /// <summary>One series, because an exporter limits those of <c>failover.requests.open</c>, and never reuses one that ended.</summary>
    private IEnumerable<Measurement<int>> ObserveAwaitingApproval() => Volatile.Read(ref _isStarted)
        ? [new Measurement<int>(ElectionsWhere(election => election.Request is not null).Count(), _cluster)]
        : [];

    private IEnumerable<Measurement<int>> ObservePaused() => Volatile.Read(ref _isStarted)
        ? [CountPauses("indefinite", election => election.Pause is { DurationMs: null }),
            CountPauses("timed", election => election.Pause is { DurationMs: not null })]
        : [];

    private Measurement<int> CountPauses(string kind, Func<ElectionState, bool> isOfKind) =>
        new(ElectionsWhere(isOfKind).Count(), _cluster, new KeyValuePair<string, object?>("failover.pause", kind));

    private IEnumerable<Measurement<int>> ObserveVoters(Func<VoterHealth, int> measure) =>
        _voters is not null && Volatile.Read(ref _isStarted) ? [new Measurement<int>(measure(_voters()), _cluster)] : [];

    /// <summary>A member without a valid lease reports 0, because its view may be out of date.</summary>
    private int WhileConnected(int count) => _leaseRemaining() > TimeSpan.Zero ? count : 0;

    private IEnumerable<Measurement<int>> ObserveKeySources() =>
        _isKeySourceFailing.Select(source => new Measurement<int>(source.Value ? 1 : 0, _cluster, new(ElectionTag, source.Key)));

    /// <summary>Two classes of one election can have the same name. An exporter would keep only the last of their values.</summary>
    private IEnumerable<Measurement<double>> ObserveLongestWaits() => _limitedLoops
        .GroupBy(loop => (loop.Election, loop.Round), loop => loop.LongestWait())
        .Select(waits => new Measurement<double>(waits.Max().TotalSeconds, _cluster, waits.Key.Election, waits.Key.Round));

    private IEnumerable<Measurement<long>> ObserveLogSize() =>
        LogSize is { } measure ? [new Measurement<long>(measure(), _cluster)] : [];

    private IEnumerable<Measurement<double>> ObserveLease()
    {
        if (_leaseRemaining() is { } remaining)
        {
            return [new Measurement<double>(remaining.TotalSeconds, _cluster)];
        }

        return Volatile.Read(ref _isStarted) ? [new Measurement<double>(0, _cluster)] : [];
    }

    private IEnumerable<Measurement<double>> ObserveCertificate() =>
        Certificates is { } certificates ? [new Measurement<double>(certificates.Remaining.TotalSeconds, _cluster)] : [];

    private IEnumerable<Measurement<double>> ObserveLifetime() =>
        Certificates is { } certificates
            ? [new Measurement<double>((certificates.Expires - certificates.Begins).TotalSeconds, _cluster)]
            : [];

    private sealed record LimitedLoop(
        KeyValuePair<string, object?> Election, KeyValuePair<string, object?> Round, Func<TimeSpan> LongestWait);
}
