using System.Collections.Concurrent;
using Failover.Configuration;
using Failover.Serialization;
using Failover.Transport;

namespace Failover.Raft;

/// <summary>
/// The outbound Raft channel to another member. It is kept open and reconnects automatically, so that it is ready when needed.
/// </summary>
/// <remarks>
/// A request keeps waiting while the peer responds to anything, because its disk may be slow. The channel is considered dead if nothing
/// arrives for several round trips and flushes. Thread-safe.
/// </remarks>
internal sealed class MemberLink : IAsyncDisposable
{
    private static readonly TimeSpan MaxConnectTime = TimeSpan.FromSeconds(2);

    private readonly IRaftPort _port;
    private readonly ConsensusSettings _settings;
    private readonly Func<TimeSpan> _responseTimeout;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stopping = new();
    private readonly RoundTripEstimate _roundTrip;
    private readonly Task _running;

    /// <summary>The pending requests. Each callback is invoked once, with the response, or with null if the channel has closed.</summary>
    private readonly ConcurrentDictionary<long, Action<RaftResponse?>> _pending = new();

    private volatile Connection? _connection;
    private volatile TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _lostAt;
    private long _waitingSince;
    private long _openedAt;
    private long _lastNumber;

    public MemberLink(string member, IRaftPort port, ConsensusSettings settings, Func<TimeSpan> responseTimeout, TimeProvider time)
    {
        Member = member;
        _port = port;
        _settings = settings;
        _responseTimeout = responseTimeout;
        _time = time;
        _roundTrip = new RoundTripEstimate(time);
        _lostAt = time.GetTimestamp();
        _running = Task.Run(RunAsync);
    }

    public string Member { get; }

    public bool IsOpen => _connection is not null;

    /// <summary>For how long the channel has been open; zero while it is closed.</summary>
    public TimeSpan OpenFor => IsOpen ? _time.GetElapsedTime(Volatile.Read(ref _openedAt)) : TimeSpan.Zero;

    /// <summary>The response time of a request that needs no disk access.</summary>
    public TimeSpan RoundTrip => _roundTrip.Value;

    /// <inheritdoc cref="RoundTripEstimate.Fastest" />
    public TimeSpan FastestRoundTrip => _roundTrip.Fastest;

    private TimeSpan Limit => _responseTimeout() + (4 * RoundTrip);

    private TimeSpan FirstConnectTimeout =>
        new(Math.Max(2 * _settings.Timing.ConnectTimeout.Ticks, Math.Min(8 * RoundTrip.Ticks, 2 * MaxConnectTime.Ticks)));

    /// <summary>Whether a request is pending and the peer has sent nothing for too long.</summary>
    private bool IsSilent
    {
        get
        {
            var since = Volatile.Read(ref _waitingSince);
            return since != 0 && _time.GetElapsedTime(since) > Limit;
        }
    }

    /// <summary>
    /// Sends a request and waits for the response. The limit excludes the round trip; null waits while the peer is responsive, up to the
    /// snapshot timeout.
    /// </summary>
    /// <exception cref="IOException">The peer is not connected, or the channel closed.</exception>
    /// <exception cref="TimeoutException">The peer did not respond in time.</exception>
    public async Task<RaftResponse> SendAsync(RaftRequest request, TimeSpan? limit, CancellationToken token)
    {
        var number = Interlocked.Increment(ref _lastNumber);
        RaftResponse response = default;
        foreach (var chunk in Chunk.Split(request.EncodeInParts(), RaftFrame.PieceLength))
        {
            var kind = chunk.IsLast ? RaftFrame.Kind.Request : RaftFrame.Kind.Piece;
            response = await SendAsync(kind, number, chunk.Bytes, limit, token).ConfigureAwait(false);
        }

        return response;
    }

    /// <summary>
    /// Sends a request that needs no disk access, without waiting. The callback runs on the thread that reads the response.
    /// </summary>
    public void Send(RaftRequest request, Action<RaftResponse> onResponse)
    {
        if (_connection is not { } connection)
        {
            return;
        }

        var sentAt = _time.GetTimestamp();
        TrySend(connection, RaftFrame.Kind.Request, Interlocked.Increment(ref _lastNumber), request.Encode(), response =>
        {
            if (response is { } received)
            {
                _roundTrip.Add(_time.GetElapsedTime(sentAt));
                onResponse(received);
            }
        });
    }

    /// <summary>
    /// Measures the round trip again if it is old, or long enough to affect the timeouts. Two followers exchange no heartbeats that
    /// would measure it, and the first estimate includes the handshake and the JIT.
    /// </summary>
    public void RefreshRoundTrip()
    {
        if (_roundTrip.IsStale || 4 * RoundTrip > _settings.Timing.RequestTimeout)
        {
            Send(RaftRequest.Ping, static _ => { });
        }
    }

    /// <summary>Returns when the channel is open, has been closed for too long, or the token is cancelled.</summary>
    public async Task WaitUntilOpenAsync(CancellationToken token)
    {
        var opened = _opened.Task;
        var left = Limit - _time.GetElapsedTime(Volatile.Read(ref _lostAt));
        if (!IsOpen && left > TimeSpan.Zero)
        {
            await opened.WaitAsync(left, _time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Returns whether a request to the peer completes within the usual response time.</summary>
    public async Task<bool> IsInTimeAsync(Task request)
    {
        await request.WaitAsync(Limit, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return request.IsCompleted;
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private async Task<RaftResponse> SendAsync(
        RaftFrame.Kind kind, long number, ReadOnlyMemory<byte> piece, TimeSpan? limit, CancellationToken token)
    {
        var connection = _connection ?? throw Ended();

        // A closed channel is a null result, because an exception would stay unobserved if the wait has already ended.
        var response = new TaskCompletionSource<RaftResponse?>(TaskCreationOptions.RunContinuationsAsynchronously);
        if (!TrySend(connection, kind, number, piece, response.SetResult))
        {
            throw Ended();
        }

        var began = _time.GetTimestamp();
        try
        {
            while (true)
            {
                try
                {
                    return await response.Task.WaitAsync(limit + (4 * RoundTrip) ?? Limit, _time, token).ConfigureAwait(false)
                        ?? throw Ended();
                }
                catch (TimeoutException) when (limit is null && !IsSilent && _time.GetElapsedTime(began) < _settings.SnapshotTimeout)
                {
                    // The peer is alive but busy.
                }
            }
        }
        finally
        {
            _pending.TryRemove(number, out _);
        }
    }

    private bool TrySend(
        Connection connection, RaftFrame.Kind kind, long number, ReadOnlyMemory<byte> piece, Action<RaftResponse?> onResponse)
    {
        if (IsSilent)
        {
            connection.Drop();
            return false;
        }

        Interlocked.CompareExchange(ref _waitingSince, _time.GetTimestamp(), 0);
        _pending[number] = onResponse;
        if (connection.Channel.TrySend(RaftFrame.EncodeRequest(kind, number, piece.Span)) && _connection == connection)
        {
            return true;
        }

        _pending.TryRemove(number, out _);
        return false;
    }

    private async Task RunAsync()
    {
        // Null after a connection, so that the next timeout follows from its last round trips and not from how long it took to open.
        TimeSpan? next = null;
        while (!_stopping.IsCancellationRequested)
        {
            var (began, limit) = (_time.GetTimestamp(), next ?? FirstConnectTimeout);
            try
            {
                var channel = await ConnectAsync(limit).ConfigureAwait(false);
                next = null;
                await UseAsync(channel, _time.GetElapsedTime(began) / 2).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                // Retry sooner than the OS would retransmit a lost packet, and double the timeout for a distant member.
                next = limit < MaxConnectTime ? 2 * limit : null;
                continue;
            }
            catch (Exception)
            {
                // The peer is down, still starting, or sent an invalid message. Always retry.
            }

            await Task.Delay(_settings.Timing.RetryDelay, _time, _stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<IFrameChannel> ConnectAsync(TimeSpan limit)
    {
        using var deadline = new CancellationTokenSource(limit, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, _stopping.Token);
        try
        {
            // The short limit is for a lost SYN. Restarting a slow TLS handshake only adds load, so the port's own timeout bounds that.
            return await _port.ConnectRaftAsync(Member, either.Token, () => deadline.CancelAfter(Timeout.InfiniteTimeSpan))
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException error) when (!_stopping.IsCancellationRequested)
        {
            throw new TimeoutException($"Member '{Member}' did not respond within {limit}.", error);
        }
    }

    private async Task UseAsync(IFrameChannel channel, TimeSpan roundTrip)
    {
        using var connection = new Connection(channel, _stopping.Token);
        _roundTrip.Reset(roundTrip);
        Volatile.Write(ref _openedAt, _time.GetTimestamp());
        Volatile.Write(ref _waitingSince, 0);
        _connection = connection;
        _opened.TrySetResult();
        try
        {
            await foreach (var frame in channel.ReadAllAsync(connection.Reading).ConfigureAwait(false))
            {
                Volatile.Write(ref _waitingSince, 0);
                var (number, response) = RaftFrame.ReadResponse(frame);
                if (_pending.TryRemove(number, out var onResponse))
                {
                    onResponse(response);
                }
            }
        }
        finally
        {
            _opened = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Volatile.Write(ref _lostAt, _time.GetTimestamp());
            _connection = null;
            foreach (var number in _pending.Keys)
            {
                if (_pending.TryRemove(number, out var onResponse))
                {
                    onResponse(null);
                }
            }

            // Not awaited: a dead peer never drains the channel.
            _ = channel.DisposeAsync().AsTask();
        }
    }

    private IOException Ended() => new($"There is no connection to member '{Member}'.");

    private sealed class Connection(IFrameChannel channel, CancellationToken stopping) : IDisposable
    {
        private readonly CancellationTokenSource _reading = CancellationTokenSource.CreateLinkedTokenSource(stopping);

        public IFrameChannel Channel => channel;

        public CancellationToken Reading => _reading.Token;

        /// <summary>Closes an unresponsive channel, so that a new one is opened.</summary>
        public void Drop()
        {
            try
            {
                _reading.Cancel();
            }
            catch (ObjectDisposedException)
            {
                // The channel has already closed.
            }
        }

        public void Dispose() => _reading.Dispose();
    }
}
