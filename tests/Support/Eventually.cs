using System.Runtime.CompilerServices;
using Microsoft.Extensions.Time.Testing;

namespace Failover.TestSupport;

/// <summary>Waits with a timeout, so that a test fails instead of hanging.</summary>
internal static class Eventually
{
    /// <summary>Long enough for a busy machine. Only a failing test waits this long.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>Polls a condition that is cheap to evaluate. A timeout reports its source text, and the result of <c>otherwise</c>.</summary>
    public static Task TrueAsync(
        Func<bool> condition, Func<string>? otherwise = null, [CallerArgumentExpression(nameof(condition))] string expression = "") =>
        PollAsync(
            () => Task.FromResult(condition()), TimeSpan.FromMilliseconds(1), Limit, () => $"{expression} is false. {otherwise?.Invoke()}");

    /// <summary>Polls a condition that needs I/O.</summary>
    public static Task TrueAsync(string what, Func<Task<bool>> condition, TimeSpan? limit = null) =>
        PollAsync(condition, TimeSpan.FromMilliseconds(20), limit ?? Limit, () => what);

    /// <summary>Advances a fake clock until the task has completed.</summary>
    public static async Task DoneAsync(this FakeTimeProvider clock, Task task, TimeSpan step)
    {
        await TrueAsync(() =>
        {
            if (!task.IsCompleted)
            {
                clock.Advance(step);
            }

            return task.IsCompleted;
        });
        await task;
    }

    public static Task SoonAsync(this Task task) => task.WaitAsync(Limit, TestContext.Current.CancellationToken);

    public static Task<T> SoonAsync<T>(this Task<T> task) => task.WaitAsync(Limit, TestContext.Current.CancellationToken);

    public static Task<T> SoonAsync<T>(this ValueTask<T> task) => task.AsTask().SoonAsync();

    /// <summary>Completes when the token is cancelled.</summary>
    public static Task CancelledAsync(this CancellationToken token)
    {
        var cancelled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        token.Register(cancelled.SetResult);
        return cancelled.Task.SoonAsync();
    }

    private static async Task PollAsync(Func<Task<bool>> condition, TimeSpan interval, TimeSpan limit, Func<string> describe)
    {
        var start = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(start) > limit)
            {
                Assert.Fail($"Timed out after {limit.TotalSeconds} s: {describe()}");
            }

            await Task.Delay(interval, TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }
}
