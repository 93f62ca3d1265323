namespace Failover.Tests.Leaderships.Loops;

/// <summary>Runs a <see cref="ScriptedRound"/> in a <see cref="Harness"/>. All times are in seconds.</summary>
internal static class LoopHarness
{
    public static Harness Create(double interval, Action<ElectionOptions>? election = null, Action<LeaderLoopOptions>? loop = null) =>
        Harness.Create(failover => failover.AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(interval), loop), election);

    /// <summary>Waits until the loop has started exactly this delay.</summary>
    public static Task WaitForDelayAsync(this Harness harness, double delay) =>
        Eventually.TrueAsync(() => harness.Time.HasTimer(TimeSpan.FromSeconds(delay)));

    /// <summary>Lets each delay expire once the loop has started it.</summary>
    public static async Task PassAsync(this Harness harness, params double[] delays)
    {
        foreach (var delay in delays)
        {
            await harness.WaitForDelayAsync(delay);
            await harness.AdvanceAsync(delay);
        }
    }

    /// <summary>Without the test's synchronization context, the progress monitor starts its next timer before this completes.</summary>
    public static Task AdvanceAsync(this Harness harness, double time) =>
        Task.Run(() => harness.Time.Advance(TimeSpan.FromSeconds(time)), TestContext.Current.CancellationToken);

    /// <summary>Asserts that the member resigns after exactly this time, and not a second sooner.</summary>
    public static async Task AssertMissedOnlyAfterAsync(this Harness harness, double time, string resignation)
    {
        await harness.AdvanceAsync(time - 1);
        Assert.False(harness.Driver.HasCalls);
        await harness.AdvanceAsync(1);
        Assert.Equal(resignation, await harness.Driver.NextAsync());
    }

    /// <summary>Asserts that the next events are those of one whole round.</summary>
    public static async Task AssertRoundAsync(this Harness harness, long term)
    {
        foreach (var expected in new[] { "create", $"start {term}", $"end {term}", "dispose" })
        {
            Assert.Equal(expected, await harness.Script.NextAsync());
        }
    }
}
