using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Failover.Tests.Leaderships.Services.Shapes;

/// <summary>Supplies one instance of a hosted service with work, and records its lifecycle calls and what it processed.</summary>
internal sealed class ServiceProbe(string member, ChannelReader<WorkItem> queue)
{
    private readonly ConcurrentQueue<string> _calls = new();
    private readonly ConcurrentQueue<string> _work = new();
    private volatile bool _isBusy;

    public string Member => member;

    public ChannelReader<WorkItem> Queue => queue;

    public IEnumerable<string> Calls => _calls;

    public IEnumerable<string> Work => _work;

    public bool IsBusy => _isBusy;

    public bool WasDisposedWhileBusy { get; private set; }

    public void Record(string call) => _calls.Enqueue(call);

    public void RecordDisposal()
    {
        WasDisposedWhileBusy = IsBusy;
        Record("Dispose");
    }

    /// <summary>Processes the next item, if there is one.</summary>
    public Task PollAsync() => queue.TryRead(out var item) ? ProcessAsync(item, CancellationToken.None) : Task.CompletedTask;

    /// <summary>Processes items until it is stopped, and completes the current one first.</summary>
    public async Task ConsumeAsync(CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                await ProcessAsync(await queue.ReadAsync(stopping), CancellationToken.None);
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // Stopped between two items.
        }
    }

    public async Task ProcessAsync(WorkItem item, CancellationToken cancellationToken)
    {
        _isBusy = true;
        _work.Enqueue($"began {item.Name}");
        try
        {
            await item.MayEnd.WaitAsync(cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            _work.Enqueue($"completed {item.Name}");
        }
        finally
        {
            _isBusy = false;
        }
    }

    public override string ToString() => $"calls: {string.Join(", ", Calls)}; work: {string.Join(", ", Work)}";
}
