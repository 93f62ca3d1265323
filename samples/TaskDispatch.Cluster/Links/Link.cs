namespace TaskDispatch.Cluster;

/// <summary>One direction between two members, with its injected faults. Thread-safe.</summary>
public sealed class Link
{
    /// <summary>The minimum TCP retransmission timeout on Linux.</summary>
    private static readonly TimeSpan Retransmission = TimeSpan.FromMilliseconds(200);

    private readonly Lock _lock = new();
    private TaskCompletionSource? _cut;
    private LinkShape _shape = LinkShape.Unimpaired;

    /// <summary>The link's delay and loss.</summary>
    public LinkShape Shape
    {
        get
        {
            lock (_lock)
            {
                return _shape;
            }
        }

        set
        {
            lock (_lock)
            {
                _shape = value;
            }
        }
    }

    public bool IsCut
    {
        get
        {
            lock (_lock)
            {
                return _cut is not null;
            }
        }
    }

    /// <summary>Blocks the link. Data sent in the meantime is held back, like unacknowledged TCP segments.</summary>
    public void Cut()
    {
        lock (_lock)
        {
            _cut ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    public void Heal()
    {
        lock (_lock)
        {
            _cut?.SetResult();
            _cut = null;
        }
    }

    /// <summary>Completes when the link is not cut.</summary>
    public Task WhenHealedAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            return _cut?.Task.WaitAsync(cancellationToken) ?? Task.CompletedTask;
        }
    }

    /// <summary>Returns the transit time of the next chunk: the delay plus a retransmission timeout that doubles with each loss.</summary>
    internal TimeSpan NextTransit(Random random)
    {
        var shape = Shape;
        var transit = shape.Delay;
        for (var wait = Retransmission; random.NextDouble() < shape.Loss; wait *= 2)
        {
            transit += wait;
        }

        return transit;
    }
}
