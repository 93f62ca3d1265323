using Failover.Configuration;
using Failover.Raft;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Configuration;

public sealed class DistanceAdviceTests
{
    [Theory]
    [InlineData(500, 50)]
    [InlineData(2_000, 160)]
    [InlineData(30_000, 300)]
    public void The_recommended_settings_are_valid_and_never_shorten_the_lease(int leaseMs, int roundTripMs)
    {
        var current = new TimingSettings().For(TimeSpan.FromMilliseconds(leaseMs));

        var advice = DistanceAdvice.For(TimeSpan.FromMilliseconds(roundTripMs), current);

        var accepted = OptionsTester.Accept(
            ("RequestTimeout", $"{advice.RequestTimeout}"),
            ("ConnectTimeout", $"{advice.RequestTimeout}"),
            ("ElectionTimeoutLower", $"{advice.LowerElectionTimeout}"),
            ("ElectionTimeoutUpper", $"{advice.UpperElectionTimeout}"),
            ("LeaseDuration", $"{advice.Lease}"));
        Assert.True(accepted.Timing.Lease >= current.Lease);
        Assert.True(accepted.Timing.LowerElectionTimeout > TimeSpan.FromMilliseconds(roundTripMs));
    }

    [Fact]
    public void Slow_responses_of_a_busy_machine_do_not_count_as_distance()
    {
        var estimate = new RoundTripEstimate(new FakeTimeProvider());

        estimate.Add(TimeSpan.FromMilliseconds(1));
        estimate.Reset(TimeSpan.FromSeconds(1));
        estimate.Add(TimeSpan.FromSeconds(1));

        Assert.Equal(TimeSpan.FromMilliseconds(1), estimate.Fastest);
    }

    [Fact]
    public void The_distance_is_measured_again_and_follows_a_longer_route()
    {
        var (time, far) = (new FakeTimeProvider(), TimeSpan.FromSeconds(1));
        var estimate = new RoundTripEstimate(time);
        estimate.Reset(TimeSpan.FromMilliseconds(1));

        for (var passed = TimeSpan.Zero; passed < 2 * RoundTripEstimate.Period; passed += RoundTripEstimate.MaxAge)
        {
            Assert.False(estimate.IsStale);
            time.Advance(RoundTripEstimate.MaxAge);
            Assert.True(estimate.IsStale);
            estimate.Add(far);
        }

        Assert.Equal((far, far), (estimate.Value, estimate.Fastest));
    }
}
