using System.Threading.Channels;
using Failover;
using TaskDispatch.Records;
using TaskDispatch.Store;

namespace TaskDispatch.Dispatching;

/// <summary>The dispatcher's state for one term: the in-memory queue and the fenced writes. Thread-safe. Writes are serialized.</summary>
public sealed class DispatchQueue : IAsyncDisposable
{
    private const int QueueLimit = 256;

    private readonly SemaphoreSlim _writeLock = new(1, 1);
    private readonly Channel<WorkItem> _queue = Channel.CreateUnbounded<WorkItem>();
    private readonly HashSet<long> _known = [];
    private readonly ITaskStore _store;
    private readonly MemberRecord _record;
    private readonly TaskDispatchOptions _options;
    private readonly TimeProvider _time;
    private readonly Leadership _leadership;
    private readonly Fence _fence;
    private bool _closed;

    public DispatchQueue(ITaskStore store, MemberRecord record, TaskDispatchOptions options, TimeProvider time, Leadership leadership)
    {
        _store = store;
        _record = record;
        _options = options;
        _time = time;
        _leadership = leadership;
        _fence = new Fence(leadership.Election, leadership.Term, options.Member);
    }

    /// <summary>Fences out previous leaders, then loads the tasks that they left unfinished.</summary>
    /// <exception cref="StaleTermException">A leader with a higher term has already written.</exception>
    public async Task OpenAsync(CancellationToken cancellationToken)
    {
        await WriteAsync("raise fence", async () =>
        {
            await _store.RaiseFenceAsync(_fence, cancellationToken);
            return true;
        }, cancellationToken);
        await RefreshAsync(cancellationToken);
    }

    /// <summary>Requeues overdue tasks and fetches new ones from the store.</summary>
    /// <exception cref="LeadershipLostException">The leadership has ended.</exception>
    /// <exception cref="StaleTermException">A leader with a higher term has already written.</exception>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        await WriteAsync(
            "requeue expired",
            () => _store.RequeueExpiredAsync(_fence, _time.GetUtcNow(), cancellationToken),
            cancellationToken);
        var queued = await _store.LoadQueuedAsync(QueueLimit, cancellationToken);
        lock (_known)
        {
            foreach (var item in queued.Where(item => _known.Add(item.Id)))
            {
                _queue.Writer.TryWrite(item);
            }
        }
    }

    /// <summary>Assigns the next task to a worker, waiting for one if the queue is empty.</summary>
    /// <returns>A task that the store has assigned to the worker.</returns>
    /// <exception cref="LeadershipLostException">The leadership has ended.</exception>
    /// <exception cref="StaleTermException">A leader with a higher term has already written.</exception>
    public async Task<WorkItem> AssignNextAsync(string worker, CancellationToken cancellationToken)
    {
        while (true)
        {
            var item = await TakeAsync(cancellationToken);
            try
            {
                var deadline = _time.GetUtcNow() + _options.AssignmentTime;
                if (await WriteAsync(
                    "assign",
                    () => _store.AssignAsync(_fence, item.Id, worker, deadline, cancellationToken),
                    cancellationToken))
                {
                    return item;
                }
            }
            finally
            {
                // If the assignment failed, the task is still queued in the store, and the next refresh loads it again.
                lock (_known)
                {
                    _known.Remove(item.Id);
                }
            }
        }
    }

    /// <summary>Records a task's result.</summary>
    /// <exception cref="LeadershipLostException">The leadership has ended.</exception>
    /// <exception cref="StaleTermException">A leader with a higher term has already written.</exception>
    public Task<ResultOutcome> RecordResultAsync(long taskId, string worker, string result, CancellationToken cancellationToken) =>
        WriteAsync(
            "record result",
            () => _store.RecordResultAsync(_fence, taskId, worker, result, cancellationToken),
            cancellationToken);

    /// <summary>Waits for the write in progress and rejects all later ones.</summary>
    public async ValueTask DisposeAsync()
    {
        await _writeLock.WaitAsync();
        _closed = true;
        _writeLock.Release();
        _queue.Writer.TryComplete();
    }

    private async Task<WorkItem> TakeAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await _queue.Reader.ReadAsync(cancellationToken);
        }
        catch (ChannelClosedException)
        {
            throw new LeadershipLostException(_leadership.Election, _leadership.Term);
        }
    }

    /// <summary>Every write goes through this method, which checks the leadership first and records the write.</summary>
    private async Task<T> WriteAsync<T>(string operation, Func<Task<T>> write, CancellationToken cancellationToken)
    {
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            var began = BootClock.NowNanoseconds;
            if (_closed || !_leadership.IsHeld)
            {
                throw new LeadershipLostException(_leadership.Election, _leadership.Term);
            }

            // The leadership can end between the check and the write. The fence protects against that.
            var result = await write();
            _record.Act(_leadership, operation, began);
            return result;
        }
        catch (StaleTermException stale)
        {
            _record.Refused(stale);
            throw;
        }
        finally
        {
            _writeLock.Release();
        }
    }
}
