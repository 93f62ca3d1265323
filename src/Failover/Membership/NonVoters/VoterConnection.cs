using System.Net;
using Failover.Following;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>A channel on which a non-voting member requests the committed state from a voter. One request at a time.</summary>
internal sealed class VoterConnection : IAsyncDisposable
{
    /// <summary>A response is large after this many chunks, which are 4 MiB.</summary>
    private const int ChunksWithoutTurn = 16;

    private readonly TimeSpan _timeout;
    private readonly TimeProvider _timeProvider;
    private readonly CancellationTokenSource _closing = new();
    private readonly IAsyncEnumerator<ReadOnlyMemory<byte>> _frames;
    private PoolAwareTimeout? _silence;

    /// <param name="channel">The open channel, which this object owns from now on.</param>
    /// <param name="timeout">How long the voter may be silent during a request.</param>
    /// <param name="timeProvider">Measures the timeout.</param>
    public VoterConnection(IFrameChannel channel, TimeSpan timeout, TimeProvider timeProvider)
    {
        Channel = channel;
        _timeout = timeout;
        _timeProvider = timeProvider;
        _frames = channel.ReadAllAsync(_closing.Token).GetAsyncEnumerator(CancellationToken.None);
    }

    public IFrameChannel Channel { get; }

    /// <summary>The address as it is written in <c>Join</c> or in the voter set.</summary>
    public required EndPoint Address { get; init; }

    /// <summary>
    /// Whether the settings point at this peer right now: the address is in <c>Join</c>, and is an IP address or was resolved by DNS for
    /// this search. False for a cached DNS answer and for an address from the voter set, which another installation may have taken over.
    /// </summary>
    public required bool IsFreshJoinAddress { get; init; }

    /// <summary>The limit for extending the timeout by the thread pool's delay.</summary>
    public TimeSpan MaxPoolDelay { get; init; }

    /// <summary>The latest response.</summary>
    public StateUpdate Response { get; private set; } = new();

    /// <summary>
    /// Sends a request, and stores the response in <see cref="Response"/>. After an exception the connection is unusable.
    /// </summary>
    /// <exception cref="IOException">The channel closed.</exception>
    /// <exception cref="OperationCanceledException">The voter did not respond in time, or the caller cancelled.</exception>
    /// <exception cref="InvalidDataException">The response is malformed.</exception>
    public Task RequestAsync(StateQuery query, CancellationToken cancellationToken) => RequestAsync(query, turn: null, cancellationToken);

    /// <summary>
    /// Sends a request, and continues a large response only while it holds the turn. Parallel connections share a turn, so that a member
    /// does not download the same state from several voters at once.
    /// </summary>
    public async Task RequestAsync(StateQuery query, SemaphoreSlim? turn, CancellationToken cancellationToken)
    {
        await using var registration = cancellationToken.Register(_closing.Cancel).ConfigureAwait(false);
        SemaphoreSlim? held = null;
        try
        {
            var response = await StateFrames.RequestAsync(Channel, _frames, query, BeforeChunkAsync).ConfigureAwait(false);
            _silence?.Dispose();
            Response = response.Complete();
        }
        finally
        {
            held?.Release();
        }

        async Task BeforeChunkAsync(int received)
        {
            if (received == ChunksWithoutTurn && turn is not null)
            {
                _silence?.Dispose();
                await turn.WaitAsync(cancellationToken).ConfigureAwait(false);
                held = turn;
            }

            RestartTimeout();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _frames.DisposeAsync().ConfigureAwait(false);
        _silence?.Dispose();
        _closing.Dispose();

        // Not awaited: a dead peer never drains the channel.
        _ = Channel.DisposeAsync().AsTask();
    }

    private void RestartTimeout()
    {
        _silence?.Dispose();
        _silence = new PoolAwareTimeout(_closing, _timeout, MaxPoolDelay, _timeProvider);
    }
}
