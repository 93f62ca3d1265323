using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>A TCP connection. Depending on its priority, it waits for data on a dedicated thread or on the thread pool.</summary>
/// <remarks>
/// The receive loop and its reader continue inline on the dedicated thread, so a message needs no other thread. The socket must not have
/// had a pending asynchronous operation, or .NET on Linux also wakes its own socket thread for every packet.
/// </remarks>
internal sealed class SocketConnection : Connection
{
    /// <summary>How soon a thread notices that its undecided connection does not need it.</summary>
    private static readonly TimeSpan UndecidedWait = TimeSpan.FromMilliseconds(100);

    private readonly ReaderThreads _threads;
    private volatile ReaderPriority _priority;
    private volatile bool _isReadOnThreadPool;

    /// <summary>The latest reader thread. It leaves the connection when the receive loop waits for anything but this socket.</summary>
    private volatile Thread? _reader;

    public SocketConnection(Socket socket, ReaderThreads threads, ReaderPriority priority)
        : base(socket.LocalEndPoint, socket.RemoteEndPoint)
    {
        Socket = socket;
        _threads = threads;
        _priority = priority;
        socket.Blocking = !PollsBeforeReading;
        StartReceiving();
    }

    /// <summary>
    /// On Unix, an asynchronous send makes the socket non-blocking, so a reader thread waits in a poll. Windows can mix a blocking read
    /// with asynchronous operations at no cost.
    /// </summary>
    public static bool PollsBeforeReading => !OperatingSystem.IsWindows();

    public override Socket Socket { get; }

    public override bool LacksReaderThread => _isReadOnThreadPool;

    public override void SetReaderPriority(ReaderPriority priority) => _priority = priority;

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer)
    {
        if (_reader == Thread.CurrentThread)
        {
            return ReceiveOnThisThread(buffer);
        }

        // Tried for every read, so that a connection gets a thread once another has ended.
        if (_priority != ReaderPriority.None && TryReceiveOnReaderThread(buffer) is { } received)
        {
            _isReadOnThreadPool = false;
            return new ValueTask<int>(received);
        }

        return ReceiveOnThreadPool(buffer);
    }

    protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        while (bytes.Length > 0)
        {
            bytes = bytes[await Socket.SendAsync(bytes, cancellationToken).ConfigureAwait(false)..];
        }
    }

    protected override void ShutdownOutput()
    {
        try
        {
            Socket.Shutdown(SocketShutdown.Send);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The connection is already closed.
        }
    }

    protected override void CloseTransport(string? abortReason)
    {
        if (abortReason is null)
        {
            Socket.Dispose();
        }
        else
        {
            Socket.Close(timeout: 0);
        }
    }

    /// <summary>Returns null if no thread is available.</summary>
    private Task<int>? TryReceiveOnReaderThread(Memory<byte> buffer)
    {
        // Without RunContinuationsAsynchronously, so the receive loop moves to the reader thread (docs/design/architecture.md#threads).
        var received = new TaskCompletionSource<int>();
        return _threads.TryRun(_priority, () => _ = ForwardAsync()) ? received.Task : null;

        async Task ForwardAsync()
        {
            _reader = Thread.CurrentThread;
            try
            {
                received.TrySetResult(await ReceiveOnThisThread(buffer).ConfigureAwait(false));
            }
            catch (Exception error)
            {
                received.TrySetException(error);
            }
        }
    }

    /// <summary>Blocks until data arrives or the socket is closed, unless the connection no longer needs a thread.</summary>
    private ValueTask<int> ReceiveOnThisThread(Memory<byte> buffer)
    {
        for (var priority = _priority; priority != ReaderPriority.None; priority = _priority)
        {
            if (PollsBeforeReading)
            {
                Socket.Poll(priority == ReaderPriority.Undecided ? UndecidedWait : Timeout.InfiniteTimeSpan, SelectMode.SelectRead);
            }

            var count = Socket.Receive(buffer.Span, SocketFlags.None, out var error);
            if (error == SocketError.Success)
            {
                return new ValueTask<int>(count);
            }

            if (error != SocketError.WouldBlock)
            {
                throw new SocketException((int)error);
            }
        }

        return ReceiveOnThreadPool(buffer);
    }

    private ValueTask<int> ReceiveOnThreadPool(Memory<byte> buffer)
    {
        _isReadOnThreadPool = true;
        return Socket.ReceiveAsync(buffer);
    }
}
