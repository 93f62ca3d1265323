using Failover.Raft;

namespace Failover.Core.Tests.Raft;

public sealed class ElectionBackoffTests
{
    private readonly ElectionBackoff _backoff = new(new Timing { UpperElectionTimeout = TimeSpan.FromMilliseconds(200) });

    private TimeSpan _now;
    private long _raftTerm = 7;

    [Fact]
    public void A_lost_coordinator_changes_nothing()
    {
        Tick(TimeSpan.FromSeconds(60));
        Tick(TimeSpan.FromMilliseconds(400), hasLeader: false);
        _raftTerm += 2;
        Tick(TimeSpan.FromSeconds(60));

        Assert.Equal(1, _backoff.Factor);
    }

    [Fact]
    public void Repeated_elections_double_the_timeouts_and_a_stable_leader_restores_them()
    {
        for (var second = 0; second < 40; second++)
        {
            _raftTerm++;
            Tick(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(ElectionBackoff.MaxFactor, _backoff.Factor);

        Tick(ElectionBackoff.StablePeriod * 3.5);
        Assert.Equal(1, _backoff.Factor);
    }

    [Fact]
    public void Without_a_leader_the_timeouts_double_after_every_four_upper_timeouts()
    {
        Tick(TimeSpan.FromMilliseconds(800), hasLeader: false);
        Assert.Equal(1, _backoff.Factor);
        Tick(TimeSpan.FromMilliseconds(100), hasLeader: false);
        Assert.Equal(2, _backoff.Factor);

        Tick(TimeSpan.FromMilliseconds(1_500), hasLeader: false);
        Assert.Equal(2, _backoff.Factor);
        Tick(TimeSpan.FromMilliseconds(100), hasLeader: false);
        Assert.Equal(4, _backoff.Factor);
    }

    [Fact]
    public void Without_a_connected_majority_the_timeouts_do_not_change()
    {
        Tick(TimeSpan.FromSeconds(60), hasLeader: false, isElectable: false);

        Assert.Equal(1, _backoff.Factor);
    }

    private void Tick(TimeSpan during, bool hasLeader = true, bool isElectable = true)
    {
        for (var end = _now + during; _now < end;)
        {
            _now += TimeSpan.FromMilliseconds(100);
            _backoff.Tick(_now, _raftTerm, hasLeader, isElectable);
        }
    }
}
