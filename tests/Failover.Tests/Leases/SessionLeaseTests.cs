using Failover.Leases;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Leases;

/// <summary>Safety rules 1 and 5, on the member's side.</summary>
public sealed class SessionLeaseTests
{
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(200);

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_lease_expires_one_safety_margin_before_the_timeout_of_the_coordinator()
    {
        var lease = Grant();
        Assert.Equal(Duration - Margin, lease.Remaining);

        _time.Advance(Duration - Margin - TimeSpan.FromTicks(1));
        Assert.True(lease.IsValid);

        _time.Advance(TimeSpan.FromTicks(1));
        Assert.False(lease.IsValid);
        Assert.Equal(TimeSpan.Zero, lease.Remaining);
    }

    [Fact]
    public void Every_leadership_ends_with_the_lease_even_if_ending_another_throws()
    {
        var (lease, ended) = (Grant(), new List<int>());
        foreach (var number in Enumerable.Range(0, 3))
        {
            lease.OnEnded(_ =>
            {
                ended.Add(number);
                throw new InvalidOperationException("no thread");
            });
        }

        Assert.Throws<InvalidOperationException>(() => lease.End("expired"));

        Assert.Equal([0, 1, 2], ended.Order());
    }

    [Fact]
    public void A_confirmed_renewal_extends_the_lease()
    {
        var lease = Grant();
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.True(lease.TryExtend(_time.GetTimestampIn(Duration)));
        Assert.Equal(Duration - Margin, lease.Remaining);
    }

    [Fact]
    public void An_earlier_deadline_does_not_shorten_the_lease()
    {
        var lease = Grant();

        Assert.True(lease.TryExtend(_time.GetTimestampIn(TimeSpan.FromSeconds(1))));
        Assert.Equal(Duration - Margin, lease.Remaining);
    }

    [Fact]
    public void A_renewal_after_expiry_does_not_revive_the_lease()
    {
        var lease = Grant();
        _time.Advance(Duration - Margin);

        Assert.False(lease.TryExtend(_time.GetTimestampIn(Duration)));
        Assert.False(lease.IsValid);
    }

    [Fact]
    public void The_first_observation_of_expiry_is_final_for_all_callers()
    {
        var lease = Grant();
        var expiresAt = lease.ExpiresAt;
        _time.Advance(Duration);

        Assert.False(lease.IsValid);
        Assert.False(lease.TryExtend(expiresAt + 1_000_000_000));
        Assert.Equal(expiresAt, lease.ExpiresAt);
    }

    [Fact]
    public void Ending_a_lease_is_final_and_notifies_once()
    {
        var lease = Grant();
        var reported = new List<string>();
        lease.OnEnded(reported.Add);

        lease.End("session closed");
        lease.End("again");

        Assert.False(lease.IsValid);
        Assert.False(lease.TryExtend(_time.GetTimestampIn(Duration)));
        Assert.Equal(["session closed"], reported);
    }

    [Fact]
    public void A_late_subscriber_is_notified_at_once_and_a_removed_one_is_not()
    {
        var lease = Grant();
        var reported = new List<string>();
        Action<string> forgotten = _ => Assert.Fail("was forgotten");
        lease.OnEnded(forgotten);
        lease.Unsubscribe(forgotten);
        lease.End("session closed");

        lease.OnEnded(reported.Add);

        Assert.Single(reported);
    }

    [Fact]
    public async Task Extensions_race_with_the_end_and_never_outlive_it()
    {
        // Real threads and a real clock: in any interleaving, the lease is invalid once End has returned.
        for (var round = 0; round < 200; round++)
        {
            var lease = new SessionLease(BootTimeProvider.Instance, BootTimeProvider.Instance.GetTimestampIn(Duration), Margin);
            using var start = new Barrier(3);
            var extenders = Enumerable.Range(0, 2).Select(_ => Task.Factory.StartNew(
                () =>
                {
                    start.SignalAndWait();
                    while (lease.TryExtend(BootTimeProvider.Instance.GetTimestampIn(Duration)))
                    {
                    }
                },
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default)).ToArray();

            start.SignalAndWait(TestContext.Current.CancellationToken);
            lease.End("round over");

            Assert.False(lease.IsValid);
            await Task.WhenAll(extenders).SoonAsync();
            Assert.False(lease.IsValid);
        }
    }

    private SessionLease Grant() => new(_time, _time.GetTimestampIn(Duration), Margin);
}
