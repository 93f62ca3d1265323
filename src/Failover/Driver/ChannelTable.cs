using Failover.Serialization;
using Failover.Sessions;
using Failover.Shared;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>The session channels by number, for the loop thread only. Each has a reader that posts messages to the inbox.</summary>
internal sealed class ChannelTable(Inbox inbox, ILogger logger)
{
    /// <summary>The bytes that one channel may queue in the inbox. Beyond that, backpressure reaches the peer's bounded queue.</summary>
    private const int MaxWaitingBytes = 1024 * 1024;

    /// <summary>The estimated memory overhead of a message, in addition to its payload.</summary>
    private const int BytesPerMessage = 1024;

    private readonly Dictionary<int, IFrameChannel> _channels = [];
    private int _last;

    /// <summary>Takes ownership of a channel, and calls back on the loop thread for each message and when it closes.</summary>
    public int Add(IFrameChannel channel, Action<int, SessionMessage, TimeSpan> received, Action<int, string, string, TimeSpan> closed)
    {
        var number = ++_last;
        _channels[number] = channel;
        ReadAsync(number, channel, received, closed).Discard(logger);
        return number;
    }

    public IFrameChannel? Find(int number) => _channels.GetValueOrDefault(number);

    public void Send(int number, SessionMessage message)
    {
        if (_channels.TryGetValue(number, out var channel))
        {
            channel.TrySend(CoreCodec.Encode(message));
        }
    }

    public void Close(int number)
    {
        if (_channels.Remove(number, out var channel))
        {
            _ = channel.DisposeAsync().AsTask();
        }
    }

    public void CloseAll()
    {
        foreach (var number in _channels.Keys.ToArray())
        {
            Close(number);
        }
    }

    private async Task ReadAsync(
        int number,
        IFrameChannel channel,
        Action<int, SessionMessage, TimeSpan> received,
        Action<int, string, string, TimeSpan> closed)
    {
        // Leave the loop thread, which is the caller, because reads may complete synchronously.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        string? reason = null;
        var waiting = 0;
        try
        {
            await foreach (var frame in channel.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
            {
                var message = CoreCodec.DecodeMessage(frame.Span);
                var bytes = frame.Length + BytesPerMessage;
                inbox.Post(now =>
                {
                    Interlocked.Add(ref waiting, -bytes);
                    received(number, message, now);
                });

                // Only a real backlog may wait, because reading resumes on the thread pool.
                if (Interlocked.Add(ref waiting, bytes) > MaxWaitingBytes)
                {
                    await inbox.SettleAsync().ConfigureAwait(false);
                }
            }
        }
        catch (InvalidDataException error)
        {
            reason = error.Message;
        }

        inbox.Post(now =>
        {
            Close(number);
            closed(number, reason ?? channel.CloseReason ?? "closed", channel.Remote.Member, now);
        });
    }
}
