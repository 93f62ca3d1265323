using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>Connects a socket on the calling thread, in a way that can be cancelled on every operating system.</summary>
/// <remarks>
/// A blocking connect can be cancelled only by closing its socket. That has no effect on macOS and on some Linux kernels, such as 5.15,
/// where an attempt to reach a silent address would last for a minute or more.
/// </remarks>
internal static class PolledConnect
{
    /// <summary>How soon a cancellation is noticed. A result ends the wait immediately.</summary>
    private static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(10);

    /// <summary>Returns when the socket is connected. It is left non-blocking, and the caller must close it after an exception.</summary>
    /// <exception cref="SocketException">The connection failed.</exception>
    /// <exception cref="OperationCanceledException">The caller cancelled.</exception>
    public static void Run(Socket socket, IPEndPoint address, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        socket.Blocking = false;
        try
        {
            socket.Connect(address);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.WouldBlock)
        {
            while (!WaitForResult(socket))
            {
                cancellationToken.ThrowIfCancellationRequested();
            }
        }
    }

    /// <summary>Returns true if the socket is connected, and false if the attempt is still in progress.</summary>
    private static bool WaitForResult(Socket socket)
    {
        // Windows reports a failed attempt only in the list of errors, whereas Unix reports the socket as writable.
        List<Socket> writable = [socket];
        List<Socket> failed = [socket];
        Socket.Select(checkRead: null, writable, failed, PollTimeout);
        var error = (SocketError)(int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
        if (error != SocketError.Success)
        {
            throw new SocketException((int)error);
        }

        if (writable.Count == 0 && failed.Count == 0)
        {
            return false;
        }

        // The peer may have reset the connection since the error was read.
        return socket.Connected ? true : throw new SocketException((int)SocketError.ConnectionReset);
    }
}
