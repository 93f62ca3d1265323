using Failover.Leaderships;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>Which part of a wait for a slot does not count toward a progress timeout of 20 s.</summary>
public sealed class WaitAllowanceTests
{
    private readonly ManualTime _time = new();
    private readonly WaitAllowance _allowance;

    public WaitAllowanceTests() => _allowance = new WaitAllowance(TimeSpan.FromSeconds(20), _time);

    [Fact]
    public void Waiting_counts_only_after_a_whole_timeout_without_progress()
    {
        _allowance.SetRunning(true);

        Assert.Equal(0, CountedDuring(20));
        Assert.Equal(7, CountedDuring(7));
    }

    [Fact]
    public void Regular_progress_allows_any_wait()
    {
        _allowance.SetRunning(true);
        for (var round = 0; round < 100; round++)
        {
            Assert.Equal(0, CountedDuring(19));
            _allowance.Renew();
        }
    }

    [Fact]
    public void Progress_neither_returns_the_time_that_has_counted_nor_saves_unused_time()
    {
        _allowance.SetRunning(true);
        _time.Advance(TimeSpan.FromSeconds(25));

        _allowance.Renew();
        _allowance.Renew();

        Assert.Equal(TimeSpan.FromSeconds(20), _time.GetElapsedTime(0, _allowance.Used));
        Assert.Equal(1, CountedDuring(21));
    }

    [Fact]
    public void Time_without_a_running_round_neither_uses_nor_renews_the_allowance()
    {
        _allowance.SetRunning(true);
        _time.Advance(TimeSpan.FromSeconds(5));
        _allowance.SetRunning(false);
        _time.Advance(TimeSpan.FromHours(1));

        _allowance.SetRunning(true);

        Assert.Equal(5, CountedDuring(20));
    }

    private double CountedDuring(int seconds)
    {
        var before = _allowance.Used;
        _time.Advance(TimeSpan.FromSeconds(seconds));
        return seconds - _time.GetElapsedTime(before, _allowance.Used).TotalSeconds;
    }
}
