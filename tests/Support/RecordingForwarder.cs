using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Failover.TestSupport;

/// <summary>A proxy in front of a loopback port that forwards and records all traffic, as an eavesdropper could.</summary>
internal sealed class RecordingForwarder : IAsyncDisposable
{
    private readonly int _target;
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _ending = new();
    private readonly ConcurrentQueue<RecordedConnection> _connections = new();
    private readonly Task _accepting;

    public RecordingForwarder(int target, int port = 0)
    {
        _target = target;
        _listener = new TcpListener(IPAddress.Loopback, port);
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>The address that clients use instead of the target.</summary>
    public EndPoint Address => _listener.LocalEndpoint;

    /// <summary>The connections recorded so far.</summary>
    public IReadOnlyCollection<RecordedConnection> Connections => _connections;

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        _listener.Dispose();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = ForwardAsync(await _listener.AcceptTcpClientAsync(_ending.Token));
        }
    }

    private async Task ForwardAsync(TcpClient client)
    {
        using (client)
        using (var target = new TcpClient { NoDelay = true })
        {
            client.NoDelay = true;
            try
            {
                await target.ConnectAsync(IPAddress.Loopback, _target, _ending.Token);
                var seen = new RecordedConnection();
                _connections.Enqueue(seen);
                await Task.WhenAny(PumpAsync(client, target, seen.Requests), PumpAsync(target, client, seen.Responses));
            }
            catch (Exception error) when (error is SocketException or OperationCanceledException)
            {
                // The target has no listener, or the test has ended.
            }
        }
    }

    private async Task PumpAsync(TcpClient from, TcpClient to, RecordedBytes seen)
    {
        var buffer = new byte[16 * 1024];
        try
        {
            while (await from.GetStream().ReadAsync(buffer, _ending.Token) is > 0 and var count)
            {
                seen.Add(buffer.AsSpan(0, count));
                await to.GetStream().WriteAsync(buffer.AsMemory(0, count), _ending.Token);
            }
        }
        catch (Exception error) when (error is IOException or OperationCanceledException or ObjectDisposedException or InvalidOperationException)
        {
            // One side has closed the connection.
        }
    }
}
