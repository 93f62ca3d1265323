using Failover.Raft;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Raft;

/// <summary>The heartbeat interval is 75 ms, and 400 ms count as a hang (docs/design/raft.md).</summary>
public sealed class HangWatchTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly HangWatch _watch;
    private TimeSpan? _busySince;

    public HangWatchTests()
    {
        _watch = new HangWatch(() => _busySince, () => TimeSpan.FromMilliseconds(400), TimeSpan.FromMilliseconds(75), _time);
    }

    [Fact]
    public void A_driver_is_hung_if_one_input_takes_too_long()
    {
        _busySince = TimeSpan.FromSeconds(1);

        Assert.Equal(["busy", "busy", "busy", "busy", "hung", "hung"], Poll(6, TimeSpan.FromMilliseconds(100)));
        Assert.Equal(TimeSpan.FromMilliseconds(500), _watch.BusyFor);

        _busySince = null;
        Assert.Equal(["busy"], Poll(1, TimeSpan.FromMilliseconds(100)));
        Assert.Equal(TimeSpan.Zero, _watch.BusyFor);
    }

    [Fact]
    public void A_busy_driver_that_makes_progress_is_not_hung()
    {
        for (var second = 1; second <= 20; second++)
        {
            _busySince = TimeSpan.FromSeconds(second);
            Assert.DoesNotContain("hung", Poll(4, TimeSpan.FromMilliseconds(100)));
        }
    }

    [Fact]
    public void A_pause_of_the_whole_process_is_not_a_hang()
    {
        _busySince = TimeSpan.FromSeconds(1);

        // Each of the later checks accounts for two heartbeat intervals.
        Assert.Equal(["busy", "busy", "busy", "hung"], Poll(4, TimeSpan.FromHours(1)));
    }

    [Fact]
    public void An_idle_driver_is_not_hung() => Assert.DoesNotContain("hung", Poll(20, TimeSpan.FromMilliseconds(100)));

    [Fact]
    public void A_backoff_doubles_the_limit_for_later_inputs_up_to_a_maximum_and_expires()
    {
        Assert.Equal([400, 800, 1600, 3200, 6400, 6400], Enumerable.Range(1, 6).Select(MillisecondsUntilHung).ToArray());

        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(400, MillisecondsUntilHung(input: 7));
    }

    [Fact]
    public void The_input_that_caused_a_backoff_stays_hung_and_counts_once()
    {
        MillisecondsUntilHung(input: 1);

        Assert.True(_watch.IsHung());
        _watch.BackOff();
        Assert.Equal(800, MillisecondsUntilHung(input: 2));
    }

    private int MillisecondsUntilHung(int input)
    {
        _busySince = TimeSpan.FromSeconds(input);
        while (!_watch.IsHung())
        {
            _time.Advance(TimeSpan.FromMilliseconds(100));
        }

        _watch.BackOff();
        return (int)_watch.BusyFor.TotalMilliseconds;
    }

    private string[] Poll(int times, TimeSpan interval) => [.. Enumerable.Range(0, times).Select(_ =>
    {
        _time.Advance(interval);
        return _watch.IsHung() ? "hung" : "busy";
    })];
}
