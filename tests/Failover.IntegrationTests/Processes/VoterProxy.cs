using System.Buffers;
using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Transport;

namespace Failover.IntegrationTests.Processes;

/// <summary>A proxy in front of a voter's loopback port, which adds a round-trip time and can reset a member's connection.</summary>
internal sealed class VoterProxy : IAsyncDisposable
{
    private readonly int _target;
    private readonly TimeSpan _delay;
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _ending = new();

    /// <summary>The open connections, with the handshake of each.</summary>
    private readonly ConcurrentDictionary<Socket, HandshakeRequest> _connections = [];

    private readonly Task _accepting;

    public VoterProxy(int target, TimeSpan roundTrip)
    {
        _target = target;
        _delay = roundTrip / 2;
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>The port that members use instead of the target.</summary>
    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>Resets the member's connections of a kind, and returns whether it had any. New ones are still forwarded.</summary>
    public bool Reset(string member, StreamKind kind)
    {
        Socket[] sockets =
            [.. _connections.Where(open => open.Value.Sender.Member == member && open.Value.Kind == kind).Select(open => open.Key)];
        Array.ForEach(sockets, socket => socket.Close(timeout: 0));
        return sockets.Length > 0;
    }

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        _listener.Dispose();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static bool IsClosed(Exception error) =>
        error is SocketException or IOException or ObjectDisposedException or OperationCanceledException;

    private async Task AcceptAsync()
    {
        while (true)
        {
            try
            {
                _ = ForwardAsync(await _listener.AcceptSocketAsync(_ending.Token));
            }
            catch (SocketException error) when (error.SocketErrorCode is SocketError.ConnectionReset or SocketError.ConnectionAborted)
            {
                // The member gave up before its connection was accepted.
            }
        }
    }

    private async Task ForwardAsync(Socket client)
    {
        using var disposal = client;
        using var target = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            client.NoDelay = true;
            await target.ConnectAsync(IPAddress.Loopback, _target, _ending.Token);
            await Task.WhenAny(PumpAsync(client, target, isFromClient: true), PumpAsync(target, client, isFromClient: false));
        }
        catch (Exception error) when (IsClosed(error))
        {
            // The target has no listener, or the test has ended.
        }

        _connections.TryRemove(client, out _);
    }

    private async Task PumpAsync(Socket from, Socket to, bool isFromClient)
    {
        var chunks = Channel.CreateUnbounded<Chunk>();
        _ = ReceiveAsync(from, chunks.Writer, isFromClient);
        try
        {
            await foreach (var chunk in chunks.Reader.ReadAllAsync(_ending.Token))
            {
                var left = _delay - TimeProvider.System.GetElapsedTime(chunk.ReceivedAt);
                if (left > TimeSpan.Zero)
                {
                    await Task.Delay(left, TimeProvider.System, _ending.Token);
                }

                await to.SendAsync(chunk.Bytes, _ending.Token);
            }
        }
        catch (Exception error) when (IsClosed(error))
        {
            // The receiver has closed the connection.
        }
    }

    private async Task ReceiveAsync(Socket from, ChannelWriter<Chunk> chunks, bool expectsHandshake)
    {
        var buffer = new byte[16 * 1024];
        try
        {
            while (await from.ReceiveAsync(buffer, _ending.Token) is > 0 and var count)
            {
                var chunk = new Chunk(buffer[..count], TimeProvider.System.GetTimestamp());
                if (expectsHandshake)
                {
                    expectsHandshake = false;
                    await RecordHandshakeAsync(from, chunk.Bytes);
                }

                chunks.TryWrite(chunk);
            }
        }
        catch (Exception error) when (IsClosed(error))
        {
            // The sender has closed the connection.
        }
        finally
        {
            chunks.Complete();
        }
    }

    /// <summary>A member sends its handshake in one write, which loopback does not split.</summary>
    private async Task RecordHandshakeAsync(Socket client, byte[] bytes)
    {
        var input = PipeReader.Create(new ReadOnlySequence<byte>(bytes));
        _connections[client] = await HandshakeReader.ReadRequestAsync(input, ProtocolVersions.Current, _ending.Token);
    }

    private sealed record Chunk(byte[] Bytes, long ReceivedAt);
}
