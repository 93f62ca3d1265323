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
                var key = $"{fence.Member}/{number}";
                var id = await store.EnqueueAsync(new NewTask(key, "payload", 1), CancellationToken.None);
                await PrintAsync($"enqueued {key}");
                await store.AssignAsync(fence, id, fence.Member, DateTimeOffset.UnixEpoch, CancellationToken.None);
                await PrintAsync($"assigned {key}");
                await store.RecordResultAsync(fence, id, fence.Member, key, CancellationToken.None);
                await PrintAsync($"recorded {key}");
            }
        }
        catch (StaleTermException refusal)
        {
            await PrintAsync($"refused {refusal.Operation}");
        }
        catch (DbException failure)
        {
            await PrintAsync($"failed {failure.Message}");
        }
    }

    private static Task PrintAsync(string line) => Console.Out.WriteLineAsync(line);
}
