using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>Serves the Raft requests of other members.</summary>
internal sealed class RaftServer : IAsyncDisposable
{
    /// <summary>The maximum number of concurrent requests per channel, excluding those that need no disk access.</summary>
    private const int MaxRequests = 16;

    private readonly RaftNode _node;
    private readonly InboundChannels _inbound;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stopping = new();
    private readonly PendingTasks _work;
    private readonly Task _accepting;

    public RaftServer(IRaftPort port, RaftNode node, InboundChannels inbound, ILogger logger)
    {
        _logger = logger;
        _inbound = inbound;
        _node = node;
        _work = new PendingTasks(logger);
        _accepting = AcceptAsync(port);
    }

    /// <summary>Waits for all pending requests, so that the log can be closed.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _work.DrainAsync().ConfigureAwait(false);
        _stopping.Dispose();
    }

    private async Task AcceptAsync(IRaftPort port)
    {
        var voterSetHash = port.VoterSetHash;
        await foreach (var channel in port.AcceptedRaft.ReadAllAsync(_stopping.Token).ConfigureAwait(false))
        {
            // Close channels that were opened under a different voter set.
            _work.Track(channel.VoterSetHash == voterSetHash ? ServeAsync(channel) : channel.DisposeAsync().AsTask());
        }
    }

    private async Task ServeAsync(IFrameChannel channel)
    {
        // Do not block the accept loop.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        using var slots = new SemaphoreSlim(MaxRequests, MaxRequests);
        var pieces = new RequestAssembler();
        var committing = Task.CompletedTask;
        _inbound.OnOpened(channel.Remote.Member);
        try
        {
            await foreach (var frame in channel.ReadAllAsync(_stopping.Token).ConfigureAwait(false))
            {
                var (kind, number, content) = RaftFrame.Read(frame);
                if (kind == RaftFrame.Kind.Piece)
                {
                    pieces.Add(number, content.Span);
                    channel.TrySend(RaftFrame.EncodeResponse(number, new RaftResponse(0, RaftVerdict.Yes)));
                    continue;
                }

                var request = RaftRequest.Decode(pieces.Complete(number, content));
                if (_node.TryHandleInline(channel.Remote.Member, request) is { } immediate)
                {
                    channel.TrySend(RaftFrame.EncodeResponse(number, immediate));
                    if (_node.AdvancesCommitIndex(request))
                    {
                        _work.Track(committing = CommitAsync(channel, request, committing));
                    }

                    continue;
                }

                await slots.WaitAsync(_stopping.Token).ConfigureAwait(false);
                _work.Track(RespondAsync(channel, number, request, slots));
            }
        }
        catch (Exception error) when (error is IOException or InvalidDataException or OperationCanceledException)
        {
            // After an invalid or rejected request, the peer must reconnect.
        }
        finally
        {
            _inbound.OnClosed(channel.Remote.Member);

            // Wait for pending requests to release the semaphore before it is disposed.
            for (var slot = 0; slot < MaxRequests; slot++)
            {
                await slots.WaitAsync().ConfigureAwait(false);
            }

            _ = channel.DisposeAsync().AsTask();
        }
    }

    private async Task CommitAsync(IFrameChannel channel, RaftRequest request, Task previous)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        if (!_node.AdvancesCommitIndex(request))
        {
            return;
        }

        try
        {
            await _node.HandleAsync(channel.Remote.Member, request).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            // The next heartbeat repeats the commit index.
            _logger.LogIfUnexpected(error);
        }
    }

    private async Task RespondAsync(IFrameChannel channel, long number, RaftRequest request, SemaphoreSlim slots)
    {
        // Yield, because the request may write to disk and must not delay the next heartbeat.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            var response = await _node.HandleAsync(channel.Remote.Member, request).ConfigureAwait(false);
            channel.TrySend(RaftFrame.EncodeResponse(number, response));
        }
        catch (Exception error)
        {
            // The request was rejected, or the log has failed; both are already reported. Close the channel, because silence would look
            // like a slow disk.
            _logger.LogIfUnexpected(error);
            _ = channel.DisposeAsync().AsTask();
        }
        finally
        {
            slots.Release();
        }
    }
}
