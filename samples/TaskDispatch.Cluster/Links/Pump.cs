using System.Net.Sockets;
using System.Threading.Channels;

namespace TaskDispatch.Cluster;

/// <summary>Forwards one direction of a connection in order, applying the link's delay and pausing while the link is cut.</summary>
internal sealed class Pump(Socket from, Socket to, Link link)
{
    private const int BufferBytes = 16 * 1024;
    private const int MaxChunks = 64;

    private readonly Channel<(byte[] Bytes, long Due)> _chunks = Channel.CreateBounded<(byte[], long)>(MaxChunks);

    /// <summary>Runs until the source has closed and all data has been delivered.</summary>
    public async Task RunAsync(byte[] first, CancellationToken cancellationToken)
    {
        var sending = SendAsync(cancellationToken);
        try
        {
            if (first.Length > 0)
            {
                await PostAsync(first, cancellationToken);
            }

            var buffer = new byte[BufferBytes];
            for (int count; (count = await from.ReceiveAsync(buffer, SocketFlags.None, cancellationToken)) > 0;)
            {
                await PostAsync(buffer[..count], cancellationToken);
            }

            _chunks.Writer.TryComplete();
        }
        catch (Exception error)
            when (error is SocketException or ObjectDisposedException or OperationCanceledException or ChannelClosedException)
        {
            // Queue the error behind the data that the source has already sent.
            _chunks.Writer.TryComplete(error);
        }

        await sending;
    }

    private ValueTask PostAsync(byte[] bytes, CancellationToken cancellationToken) =>
        _chunks.Writer.WriteAsync(
            (bytes, Environment.TickCount64 + (long)link.NextTransit(Random.Shared).TotalMilliseconds), cancellationToken);

    private async Task SendAsync(CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var (bytes, due) in _chunks.Reader.ReadAllAsync(cancellationToken))
            {
                var wait = due - Environment.TickCount64;
                if (wait > 0)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(wait), TimeProvider.System, cancellationToken);
                }

                await link.WhenHealedAsync(cancellationToken);
                for (var rest = bytes.AsMemory(); rest.Length > 0;)
                {
                    rest = rest[await to.SendAsync(rest, SocketFlags.None, cancellationToken)..];
                }
            }
        }
        finally
        {
            // Unblock the reader, which may be waiting for space in the channel.
            _chunks.Writer.TryComplete();
        }

        await link.WhenHealedAsync(cancellationToken);
        to.Shutdown(SocketShutdown.Send);
    }
}
