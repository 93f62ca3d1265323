using System.Net;
using Failover.Configuration;
using Failover.Raft;
using Failover.Sessions;

namespace Failover.Tests.Raft;

public sealed class ElectionBackoffTests
{
    private readonly ElectionBackoff _backoff = new(new ConsensusSettings
    {
        ClusterId = "c",
        Self = "m1",
        Members = new Dictionary<string, EndPoint>(),
        DataDirectory = "",
        Timing = new Timing
        {
            LowerElectionTimeout = TimeSpan.FromMilliseconds(150),
            UpperElectionTimeout = TimeSpan.FromMilliseconds(200),
            RequestTimeout = TimeSpan.FromMilliseconds(50),
            ConnectTimeout = TimeSpan.FromMilliseconds(50),
        },
    });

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
    public void Elections_that_follow_each_other_make_it_patient_and_calm_makes_it_quick_again()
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
    public void Without_a_leader_it_asks_the_others_and_is_more_patient_each_time_a_majority_is_there()
    {
        Tick(TimeSpan.FromMilliseconds(700), hasLeader: false);
        Assert.False(_backoff.IsLeaderlessTooLong(_now));
        Tick(TimeSpan.FromMilliseconds(200), hasLeader: false);
        Assert.True(_backoff.IsLeaderlessTooLong(_now));

        _backoff.OnElectionsFail();
        _backoff.RestartWait(_now);
        Tick(TimeSpan.FromMilliseconds(1_500), hasLeader: false);
        Assert.Equal(2, _backoff.Factor);
        Assert.False(_backoff.IsLeaderlessTooLong(_now));
        Tick(TimeSpan.FromMilliseconds(200), hasLeader: false);
        Assert.True(_backoff.IsLeaderlessTooLong(_now));
    }

    private void Tick(TimeSpan during, bool hasLeader = true)
    {
        for (var end = _now + during; _now < end;)
        {
            _now += TimeSpan.FromMilliseconds(100);
            _backoff.Tick(_now, _raftTerm, hasLeader);
        }
    }
}
