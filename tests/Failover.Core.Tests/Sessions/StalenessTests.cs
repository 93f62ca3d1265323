namespace Failover.Core.Tests.Sessions;

/// <summary>A member that applies nothing although the coordinator is ahead. The lease is 2 s, and the limit is 10 s.</summary>
public sealed class StalenessTests
{
    private readonly MemberHarness _member = MemberHarness.Leading();
    private int _milliseconds;
    private long _confirmed;
    private int _channel = 1;

    private long Ahead => _member.Log.State.Index + 1;

    private IEnumerable<Staleness> Levels => _member.Outputs().OfType<SessionOutput.StalenessChanged>().Select(change => change.Level);

    [Fact]
    public void A_member_is_stale_after_half_a_lease_and_withholds_its_renewals_after_the_limit()
    {
        ConfirmUntil(1_000, Ahead);
        Assert.Empty(Levels);

        ConfirmUntil(10_000, Ahead);
        Assert.Equal([Staleness.Lasting], Levels);
        ConfirmUntil(10_250, Ahead);
        Assert.Equal([Staleness.Lasting, Staleness.Excessive], Levels);
        Assert.True(_member.IsActing());

        _member.Clear();
        _member.Session.SetPosition("e", 7);
        ConfirmUntil(12_250, Ahead);
        Assert.Empty(_member.Sent<SessionMessage>());
        Assert.False(_member.IsActing());
    }

    [Fact]
    public void A_stale_member_requests_no_session_until_it_applies_an_entry()
    {
        ConfirmUntil(60_000, Ahead);
        _member.Clear();
        Reconnect();
        Assert.Empty(_member.Sent<SessionMessage.Hello>());

        ApplyEntry();

        Assert.Equal([Staleness.Negligible], Levels);
        Assert.Equal(2, Assert.Single(_member.Sent<SessionMessage.Hello>()).Session.Id.Incarnation);
    }

    [Fact]
    public void A_stale_member_that_learns_that_its_session_was_closed_requests_one_new_session()
    {
        ConfirmUntil(10_250, Ahead);
        _member.Clear();

        _member.Apply(new Command.CloseSession(_member.Session.Id, VacancyCause.LeaseExpired, "expired"));

        Assert.Equal(2, Assert.Single(_member.Sent<SessionMessage.Hello>()).Session.Id.Incarnation);
    }

    [Fact]
    public void A_member_that_catches_up_before_its_lease_expires_renews_at_once_and_keeps_its_term()
    {
        ConfirmUntil(10_750, Ahead);
        _member.Clear();

        _member.Session.Applied(_member.Log.State, events: null, _member.Now);

        Assert.Single(_member.Sent<SessionMessage.Renew>());
        ConfirmUntil(30_000, _member.Log.State.Index);
        Assert.True(_member.IsActing());
    }

    [Fact]
    public void A_member_that_stays_behind_but_applies_entries_keeps_its_lease()
    {
        for (var until = 9_000; until <= 90_000; until += 9_000)
        {
            ConfirmUntil(until, Ahead + 100);
            ApplyEntry();
        }

        Assert.DoesNotContain(Staleness.Excessive, Levels);
        Assert.True(_member.IsActing());
    }

    [Fact]
    public void A_member_is_not_stale_while_nothing_changes()
    {
        ConfirmUntil(60_000, _member.Log.State.Index);

        Assert.Empty(Levels);
        Assert.True(_member.IsActing());
    }

    [Theory]
    [InlineData(4, 42_000)]
    [InlineData(3_600, 90_000)]
    public void A_slow_disk_or_thread_pool_extends_the_limit_by_a_bounded_time(int stepSeconds, int limit)
    {
        _member.Session.StepDelay = TimeSpan.FromSeconds(stepSeconds);

        ConfirmUntil(limit, Ahead);
        Assert.DoesNotContain(Staleness.Excessive, Levels);
        ConfirmUntil(limit + 250, Ahead);
        Assert.Contains(Staleness.Excessive, Levels);
    }

    [Fact]
    public void The_time_behind_in_one_session_and_a_pause_of_the_process_do_not_count_in_the_next_session()
    {
        ConfirmUntil(250, Ahead);
        var first = _member.Session.Id;
        _milliseconds = 60_000;
        _member.At(_milliseconds).Session.Tick(_member.Now);

        _member.Receive(new SessionMessage.Welcome(_member.Session.Id), _channel);
        Assert.True(_member.Session.IsOpen);
        Assert.NotEqual(first, _member.Session.Id);

        ConfirmUntil(61_000, Ahead);
        Assert.Empty(Levels);
        ConfirmUntil(70_000, Ahead);
        Assert.Equal([Staleness.Lasting], Levels);
        ConfirmUntil(70_500, Ahead);
        Assert.Equal([Staleness.Lasting, Staleness.Excessive], Levels);
    }

    [Fact]
    public void A_stale_member_stops_without_waiting_for_its_state()
    {
        ConfirmUntil(13_000, Ahead);

        _member.Session.Stop(_member.Now);

        Assert.True(_member.Session.HasStopped);
    }

    /// <summary>Advances the clock, and confirms each renewal that the member sends.</summary>
    private void ConfirmUntil(int milliseconds, long index)
    {
        while (_milliseconds < milliseconds)
        {
            _milliseconds += 250;
            _member.At(_milliseconds).Session.Tick(_member.Now);
            if (_member.LastRenewal > _confirmed)
            {
                _confirmed = _member.LastRenewal;
                _member.Receive(new SessionMessage.Confirmed(_confirmed) { Index = index }, _channel);
            }
        }
    }

    private void Reconnect() => _member.Session.Connected("c", ++_channel, _member.Now);

    private void ApplyEntry() => _member.Apply(new Command.Register(_member.Session.Id, []));
}
