using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Failover.Leaderships;

/// <summary>Holds an election's state and streams its changes. Thread-safe.</summary>
internal sealed class ElectionWatchers(ElectionSnapshot initial)
{
    /// <summary>The maximum number of changes by which a reader may fall behind.</summary>
    public const int Capacity = 1_024;

    private readonly Lock _gate = new();
    private readonly HashSet<Channel<ElectionSnapshot>> _channels = [];
    private ElectionSnapshot _current = initial;
    private bool _isCompleted;
    private bool _expectsVacancy;

    /// <summary>The current state.</summary>
    public ElectionSnapshot Current => Volatile.Read(ref _current);

    /// <summary>Publishes the next state.</summary>
    /// <returns>False if it only confirms the expected vacancy. It then becomes the current state, but is not streamed.</returns>
    public bool Publish(ElectionSnapshot snapshot)
    {
        lock (_gate)
        {
            var isConfirmation = _expectsVacancy && snapshot.IsVacant && snapshot.Term == _current.Term && snapshot.Cause == _current.Cause;
            _expectsVacancy = false;
            Volatile.Write(ref _current, snapshot);
            if (isConfirmation)
            {
                return false;
            }

            _channels.RemoveWhere(channel => !channel.Writer.TryWrite(snapshot) && channel.Writer.TryComplete(TooSlow(snapshot)));
            return true;
        }
    }

    /// <summary>Sets whether the current state is a vacancy that the log is still expected to record.</summary>
    public void ExpectVacancy(bool isExpected)
    {
        lock (_gate)
        {
            _expectsVacancy = isExpected;
        }
    }

    /// <summary>Completes every stream.</summary>
    public void Complete()
    {
        lock (_gate)
        {
            _isCompleted = true;
            foreach (var channel in _channels)
            {
                channel.Writer.TryComplete();
            }
        }
    }

    /// <summary>Yields the current state, then every change.</summary>
    public async IAsyncEnumerable<ElectionSnapshot> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        // One extra slot for the initial state, which does not count as a change.
        var channel = Channel.CreateBounded<ElectionSnapshot>(new BoundedChannelOptions(Capacity + 1) { SingleReader = true });
        lock (_gate)
        {
            channel.Writer.TryWrite(_current);
            if (_isCompleted)
            {
                channel.Writer.TryComplete();
            }
            else
            {
                _channels.Add(channel);
            }
        }

        try
        {
            await foreach (var snapshot in channel.Reader.ReadAllAsync(cancellationToken).ConfigureAwait(false))
            {
                yield return snapshot;
            }
        }
        finally
        {
            lock (_gate)
            {
                _channels.Remove(channel);
            }
        }
    }

    private static InvalidOperationException TooSlow(ElectionSnapshot snapshot) => new(
        $"This reader of election '{snapshot.Election}' is more than {Capacity} changes behind. " +
        "Call WatchAsync again to continue from the current state.");
}
