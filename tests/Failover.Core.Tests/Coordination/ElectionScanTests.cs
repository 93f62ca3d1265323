using Failover.Coordination.Members;

namespace Failover.Core.Tests.Coordination;

/// <summary>A vacancy that could not be filled is scanned again only when the outcome may have changed.</summary>
public sealed class ElectionScanTests
{
    private static readonly CoordinatorSettings Settings = new() { Self = "a", Members = ["a", "b", "c"], Timing = Timing.Default };

    private readonly StateBuilder _log = StateBuilder.ThreeCandidates();
    private readonly LinkTable _links = new();
    private readonly TermContext _context;
    private readonly Timers _timers;
    private readonly ElectionScan _scan;

    public ElectionScanTests()
    {
        _context = new TermContext(Settings, _links, new Outbox(), raftTerm: 1, _log.State, now: default);
        _timers = new Timers(_context);
        var leases = new LeaseExpiry(_context);
        var crashes = new CrashDetector(_context, leases, new ProcessWatch(Settings, new Outbox()));
        _scan = new ElectionScan(_context, _timers, new CandidateTracker(_context, crashes, new StarvationTracker(_context)));
        Assert.True(Visit());
    }

    [Fact]
    public void An_election_is_not_rescanned_without_a_change() => Assert.False(Visit());

    [Fact]
    public void Only_a_change_to_the_election_itself_triggers_a_rescan()
    {
        _log.Apply(new Command.Register(StateBuilder.Id("a"), [new Registration("other", 0, PromotionPolicy.Automatic)]));
        Assert.False(Visit());

        _log.Apply(new Command.Register(StateBuilder.Id("a"), [new Registration("e", 7, PromotionPolicy.Automatic)]));
        Assert.True(Visit());
        Assert.False(Visit());
    }

    [Fact]
    public void Changes_to_members_connections_and_reports_trigger_a_rescan()
    {
        _log.Apply(new Command.SetFitness(StateBuilder.Id("b"), "disk"));
        Assert.True(Visit());

        _links.Set(new Link(1, StateBuilder.Session("b")) { IsAccepted = true });
        Assert.True(Visit());

        _links.Remove(1);
        Assert.True(Visit());

        _scan.Invalidate();
        Assert.True(Visit());
        Assert.False(Visit());
    }

    [Fact]
    public void An_expired_timer_triggers_a_rescan_and_wakes_the_coordinator()
    {
        var end = TimeSpan.FromMinutes(1);
        _scan.Invalidate();
        Assert.True(Visit(() => _timers.Start(TimerKey.FirstLeader(_log.Election), end)));
        _context.Now = Settings.SettleTime;
        Assert.True(Visit());

        _context.Now = end - TimeSpan.FromMilliseconds(1);
        Assert.False(Visit());
        Assert.Equal(end, _context.WakeAt);
        _context.Now = end;
        Assert.True(Visit());
    }

    /// <summary>Scans the election without filling it, if a scan is due.</summary>
    private bool Visit(Action? during = null)
    {
        _context.State = _log.State;
        _context.ResetWake();
        _scan.Begin(_log.State);
        var isDue = _scan.IsDue(_log.Election);
        if (isDue)
        {
            during?.Invoke();
            _scan.MarkIdle(_log.Election);
        }

        _scan.End(isDue);
        return isDue;
    }
}
