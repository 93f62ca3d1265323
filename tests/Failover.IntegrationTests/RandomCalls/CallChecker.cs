using System.Collections.Concurrent;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Tracks the calls that have not completed, and reports unexpected exceptions. Thread-safe.</summary>
internal sealed class CallChecker(Journal journal)
{
    private readonly ConcurrentDictionary<string, Func<bool>?> _pending = [];
    private int _count;

    /// <summary>Makes a call. It never throws, so the caller need not await it.</summary>
    /// <param name="description">Identifies the call in the journal.</param>
    /// <param name="call">The call, which begins before this method returns.</param>
    /// <param name="mayThrow">Whether an exception is documented for the call.</param>
    /// <param name="mayWait">Whether the call currently has a documented reason to wait.</param>
    public async Task RunAsync(string description, Func<Task> call, Func<Exception, bool>? mayThrow = null, Func<bool>? mayWait = null)
    {
        var name = $"call {Interlocked.Increment(ref _count)} ({description})";
        _pending[name] = mayWait;
        journal.Log($"{name} begins");
        try
        {
            await call();
            journal.Log($"{name} returns");
        }
        catch (Exception error) when (mayThrow?.Invoke(error) == true)
        {
            journal.Log($"{name} throws: {error.Message}");
        }
        catch (Exception error)
        {
            journal.Report("a call throws only documented exceptions", $"{name}: {error}");
        }

        _pending.TryRemove(name, out _);
    }

    public IEnumerable<string> FindIncomplete() =>
        _pending.Where(call => call.Value?.Invoke() != true).Select(call => $"{call.Key} has not completed");
}
