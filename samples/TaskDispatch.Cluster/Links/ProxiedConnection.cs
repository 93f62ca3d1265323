using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace TaskDispatch.Cluster;

/// <summary>One connection through a <see cref="LinkProxy"/>.</summary>
internal sealed class ProxiedConnection(Socket downstream, string member, IPEndPoint target, LinkTable links) : IDisposable
{
    private readonly CancellationTokenSource _ended = new();
    private readonly Socket _upstream = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    /// <summary>Forwards data until both sides have closed the connection or one has failed.</summary>
    public async Task RunAsync()
    {
        try
        {
            downstream.NoDelay = true;
            _upstream.NoDelay = true;
            var handshake = await HandshakePrefix.ReadAsync(downstream, _ended.Token);
            var (there, back) = (links.Between(handshake.Sender, member), links.Between(member, handshake.Sender));

            // A cut link would drop the TCP handshake, so wait for both directions.
            await there.WhenHealedAsync(_ended.Token);
            await back.WhenHealedAsync(_ended.Token);
            await _upstream.ConnectAsync(target, _ended.Token);
            await Task.WhenAll(
                EndingAsync(new Pump(downstream, _upstream, there).RunAsync(handshake.Bytes, _ended.Token)),
                EndingAsync(new Pump(_upstream, downstream, back).RunAsync([], _ended.Token)));
        }
        catch (Exception ended)
            when (ended
                is SocketException
                or IOException
                or OperationCanceledException
                or ObjectDisposedException
                or ChannelClosedException)
        {
            // Both sides see the connection close, as they would without a proxy.
        }
        finally
        {
            downstream.Close(timeout: 0);
            _upstream.Close(timeout: 0);
        }
    }

    /// <summary>Aborts the connection.</summary>
    public void Abort()
    {
        try
        {
            _ended.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The connection has already closed.
        }
    }

    public void Dispose()
    {
        downstream.Dispose();
        _upstream.Dispose();
        _ended.Dispose();
    }

    private async Task EndingAsync(Task pump)
    {
        try
        {
            await pump;
        }
        catch
        {
            await _ended.CancelAsync();
            throw;
        }
    }
}
