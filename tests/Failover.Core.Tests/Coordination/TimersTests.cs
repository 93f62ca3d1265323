using Failover.Coordination.Members;

namespace Failover.Core.Tests.Coordination;

public sealed class TimersTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private readonly TermContext _context = new(
        new CoordinatorSettings { Self = "a", Members = ["a"], Timing = Timing.Default }, new LinkTable(), new Outbox(), raftTerm: 1, ClusterState.Initial, now: Second);

    private readonly Timers _timers;
    private readonly ElectionState _election = new() { Name = "e", Pause = new Pause(StateBuilder.By("k"), DurationMs: null) };

    public TimersTests() => _timers = new Timers(_context);

    private TimerKey Key => TimerKey.Pause(_election, _election.Pause!);

    [Fact]
    public void A_timer_counts_from_its_first_start()
    {
        _timers.Start(Key, Second);
        _context.Now = 1.5 * Second;
        _timers.Start(Key, Second);

        Assert.False(_timers.HasElapsed(Key));
        Assert.Equal(2 * Second, _timers.NextDue);

        _context.Now = 2 * Second;
        Assert.True(_timers.HasElapsed(Key));
        Assert.Null(_timers.NextDue);
    }

    [Fact]
    public void Querying_a_timer_does_not_start_it()
    {
        Assert.False(_timers.HasElapsed(Key));
        _context.Now = 10 * Second;

        Assert.False(_timers.HasElapsed(Key));
        Assert.Null(_timers.NextDue);
    }

    [Fact]
    public void A_timer_is_removed_with_its_subject_and_not_before()
    {
        _timers.Start(Key, Second);
        _timers.Forget(_election);
        Assert.Equal(2 * Second, _timers.NextDue);

        _timers.Forget(_election with { Pause = new Pause(StateBuilder.By("another"), DurationMs: null) });
        Assert.Null(_timers.NextDue);
    }
}
