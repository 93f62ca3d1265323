using System.Collections.Concurrent;
using Failover.Shared;

namespace Failover.Driver;

/// <summary>
/// Starts each call of a custom policy on a dedicated thread. The repeated calls of a policy that blocks, for example in a query to an
/// unreachable database, would otherwise starve the thread pool and stop the member's other work.
/// </summary>
#pragma warning disable CA1001 // A blocked call can release the semaphore after the host has stopped, and it has no wait handle.
internal sealed class PolicyThreads
#pragma warning restore CA1001
{
    /// <summary>Keeps thousands of blocked elections from reaching the process's thread limit.</summary>
    private const int MaxThreads = 256;

    private readonly DedicatedThreads _threads = new("Failover promotion policy");
    private readonly SemaphoreSlim _available = new(MaxThreads);

    /// <summary>The latest call for each vacancy, while it occupies its thread.</summary>
    private readonly ConcurrentDictionary<Vacancy, RunningCall> _running = [];

    /// <summary>Runs the call on a dedicated thread until its first await, and returns its verdict.</summary>
    /// <exception cref="OperationCanceledException">The call timed out before it could start.</exception>
    public async Task<PromotionVerdict> RunAsync(
        string policy, PromotionContext context, Func<Task<PromotionVerdict>> call, CancellationToken timedOut)
    {
        var vacancy = new Vacancy(policy, context.Election, context.Term);
        if (_running.TryGetValue(vacancy, out var earlier) && earlier.TimedOut.IsCancellationRequested)
        {
            // The repeats for one vacancy must not use up all threads.
            await earlier.Returned.Task.WaitAsync(timedOut).ConfigureAwait(false);
        }

        await _available.WaitAsync(timedOut).ConfigureAwait(false);
        var running = new RunningCall(new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), timedOut);
        _running[vacancy] = running;
        Task<PromotionVerdict> verdict;
        try
        {
            await _threads;
            verdict = call();
        }
        finally
        {
            _running.TryRemove(KeyValuePair.Create(vacancy, running));
            running.Returned.SetResult();
            _available.Release();
        }

        return await verdict.ConfigureAwait(false);
    }

    private readonly record struct Vacancy(string Policy, string Election, long Term);

    private sealed record RunningCall(TaskCompletionSource Returned, CancellationToken TimedOut);
}
