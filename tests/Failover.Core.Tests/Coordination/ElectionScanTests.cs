using Failover.Coordination.Members;

namespace Failover.Core.Tests.Coordination;

/// <summary>An empty seat that could not be filled is looked at again when that may have changed, and not before.</summary>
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
        _scan = new ElectionScan(_context, _timers, new CandidateTracker(_context, crashes));
        Assert.True(Visit());
    }

    [Fact]
    public void Nothing_changes_by_itself() => Assert.False(Visit());

    [Fact]
    public void Its_own_change_counts_and_that_of_another_election_does_not()
    {
        _log.Apply(new Command.Register(StateBuilder.Id("a"), [new Registration("other", 0, PromotionPolicy.Automatic)]));
        Assert.False(Visit());

        _log.Apply(new Command.Register(StateBuilder.Id("a"), [new Registration("e", 7, PromotionPolicy.Automatic)]));
        Assert.True(Visit());
        Assert.False(Visit());
    }

    [Fact]
    public void So_do_members_their_connections_and_what_was_learnt()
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
    public void It_is_due_when_a_timer_ends_and_the_coordinator_wakes_then()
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

    /// <summary>Looks at the election in vain, if that is due.</summary>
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
