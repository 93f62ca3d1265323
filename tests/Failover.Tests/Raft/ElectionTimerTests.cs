using Failover.Configuration;
using Failover.Raft;
using Failover.Sessions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Raft;

public sealed class ElectionTimerTests
{
    private static readonly Timing ShortLease = new TimingSettings().For(TimeSpan.FromMilliseconds(500));

    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_voter_with_a_short_lease_waits_for_the_heartbeats_of_a_slower_coordinator(bool isSlower)
    {
        var timer = CreateTimer(isSlower);

        timer.OnLeaderMessage(raftTerm: 1);
        _time.Advance(TimeSpan.FromMilliseconds(140));

        Assert.Equal((isSlower, isSlower), (timer.HasLiveLeader, timer.UntilCampaign > TimeSpan.Zero));
    }

    [Fact]
    public void The_first_campaign_after_a_crash_waits_for_a_slow_voter()
    {
        var timer = CreateTimer(isLeaderSlower: false);

        timer.OnLeaderLost(raftTerm: 1, rank: 0);
        Assert.Equal(ShortLease.UpperElectionTimeout, timer.VoteTimeout);

        timer.OnCampaignEnded(timer.Version);
        Assert.Equal(ShortLease.RequestTimeout, timer.VoteTimeout);
    }

    private ElectionTimer CreateTimer(bool isLeaderSlower) =>
        new(ShortLease, new ElectionBackoff(ShortLease), () => TimeSpan.Zero, _time) { MayHaveSlowerLeader = () => isLeaderSlower };
}
