using System.Data.Common;
using TaskDispatch.Store;

namespace TaskDispatch.Child;

/// <summary>Enqueues, assigns and finishes tasks in a term as fast as possible, until it is killed or a write is rejected.</summary>
internal sealed class StoreWriter(ITaskStore store, long term)
{
    public async Task RunAsync()
    {
        var fence = new Fence("dispatcher", term, $"child-{Environment.ProcessId}");
        try
        {
            for (var number = 1; ; number++)
            {
                await WriteTaskAsync(fence, $"{fence.Member}/{number}");
            }
        }
        catch (StaleTermException refusal)
        {
            await PrintAsync($"refused {refusal.Operation}");
        }
    }

    private async Task WriteTaskAsync(Fence fence, string key)
    {
        try
        {
            var id = await store.EnqueueAsync(new NewTask(key, "payload", 1), CancellationToken.None);
            await PrintAsync($"enqueued {key}");
            await store.AssignAsync(fence, id, fence.Member, DateTimeOffset.UnixEpoch, CancellationToken.None);
            await PrintAsync($"assigned {key}");
            await store.RecordResultAsync(fence, id, fence.Member, key, CancellationToken.None);
            await PrintAsync($"recorded {key}");
        }
        catch (DbException error) when (error is { SqlState: "57P01" } or { InnerException: IOException })
        {
            // On PostgreSQL, a higher term ends the session of a write that is in progress. The next write must then be rejected.
            await PrintAsync($"disconnected {key}");
        }
    }

    private static Task PrintAsync(string line) => Console.Out.WriteLineAsync(line);
}
