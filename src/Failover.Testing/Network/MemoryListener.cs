using System.Net;
using System.Threading.Channels;
using Failover.Transport;

namespace Failover.Testing;

/// <summary>A listener on the in-memory network.</summary>
internal sealed class MemoryListener(InMemoryNetwork network, MemoryHost host, EndPoint endPoint) : IConnectionListener, IDisposable
{
    private readonly Channel<Connection> _backlog = Channel.CreateUnbounded<Connection>();
    private readonly TaskCompletionSource _failure = new();
    private volatile bool _closed;
    private volatile bool _isDead;

    public EndPoint EndPoint { get; } = endPoint;

    /// <summary>The member instance that owns the listener.</summary>
    public MemoryHost Host { get; } = host;

    public async ValueTask<Connection?> AcceptAsync(CancellationToken cancellationToken = default)
    {
        while (true)
        {
            // The WhenAny below does not throw if it completes with the cancelled read, so check here.
            cancellationToken.ThrowIfCancellationRequested();
            var changed = network.WhenChanged();
            if (network.IsPaused(Host.Member))
            {
                await changed.WaitAsync(cancellationToken).ConfigureAwait(false);
                continue;
            }

            if (_failure.Task.IsFaulted)
            {
                await _failure.Task.ConfigureAwait(false);
            }

            if (_backlog.Reader.TryRead(out var connection))
            {
                return connection;
            }

            if (_isDead)
            {
                // A killed process never observes its listener closing.
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken).ConfigureAwait(false);
            }

            if (_closed)
            {
                return null;
            }

            await Task.WhenAny(
                _backlog.Reader.WaitToReadAsync(cancellationToken).AsTask(), _failure.Task).WaitAsync(cancellationToken)
                    .ConfigureAwait(false);
        }
    }

    public void Offer(MemoryConnection connection) => _backlog.Writer.TryWrite(connection);

    public void Fail(Exception error) => _failure.TrySetException(error);

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Closes the listener as a process kill does: pending accepts never complete.</summary>
    public void Kill()
    {
        _isDead = true;
        Dispose();
    }

    /// <summary>Closes the listener and resets the connections in its backlog.</summary>
    public void Dispose()
    {
        network.Remove(this);
        _closed = true;
        _backlog.Writer.TryComplete();
        while (_backlog.Reader.TryRead(out var connection))
        {
            connection.Abort();
        }
    }
}
