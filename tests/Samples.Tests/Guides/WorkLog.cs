using System.Collections.Concurrent;

namespace Samples.Tests.Guides;

/// <summary>Records which worker completes each item of a queue, and can hold an item in the middle of its processing.</summary>
public sealed class WorkLog : IDisposable
{
    private readonly ConcurrentDictionary<int, TaskCompletionSource> _held = [];
    private readonly ConcurrentQueue<int> _started = [];
    private readonly ConcurrentQueue<int> _cancelled = [];
    private readonly ConcurrentDictionary<int, string> _completedBy = [];
    private readonly Signal _changed = new();

    public async Task ProcessAsync(int item, string worker, CancellationToken cancellationToken)
    {
        _started.Enqueue(item);
        _changed.Raise();
        try
        {
            if (_held.TryGetValue(item, out var released))
            {
                await released.Task.WaitAsync(cancellationToken);
            }

            _completedBy.TryAdd(item, worker);
        }
        catch (OperationCanceledException)
        {
            _cancelled.Enqueue(item);
            throw;
        }
        finally
        {
            _changed.Raise();
        }
    }

    public void Hold(int item) => _held[item] = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Release(int item) => _held[item].TrySetResult();

    public int CountStarts(int item) => _started.Count(started => started == item);

    public Task WaitForStartAsync(int item) => _changed.UntilAsync(() => _started.Contains(item), $"item {item} was not started");

    public Task WaitForCancellationAsync(int item) =>
        _changed.UntilAsync(() => _cancelled.Contains(item), $"item {item} was not cancelled");

    /// <summary>Returns the worker that completed the item first.</summary>
    public async Task<string> WaitForCompletionAsync(int item)
    {
        await _changed.UntilAsync(() => _completedBy.ContainsKey(item), $"item {item} was not completed");
        return _completedBy[item];
    }

    /// <summary>Releases all items, so that the workers of a failed test can stop.</summary>
    public void Dispose()
    {
        foreach (var item in _held.Keys)
        {
            Release(item);
        }
    }
}
