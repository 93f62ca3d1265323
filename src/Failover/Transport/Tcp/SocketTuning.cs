using System.Buffers.Binary;
using System.Net.Sockets;
using System.Runtime.Versioning;

namespace Failover.Transport;

/// <summary>Sets the cluster port's socket options for each operating system.</summary>
internal static class SocketTuning
{
    private const int KeepAliveAfterSeconds = 15;
    private const int KeepAliveEverySeconds = 5;
    private const int KeepAliveTries = 3;

    /// <summary><c>SIO_TCP_INITIAL_RTO</c>.</summary>
    private const int InitialRetransmission = unchecked((int)0x98000011);

    /// <summary><c>TCP_INITIAL_RTO_PARAMETERS</c>: the default timeout, and no SYN retransmission.</summary>
    private static readonly byte[] NoRetransmission = [0xFF, 0xFF, 0xFE, 0];

    /// <summary>Windows 10 version 1709 and Windows Server 2019 support these options; Windows Server 2016 does not.</summary>
    [SupportedOSPlatformGuard("windows")]
    private static bool IsOldWindows => OperatingSystem.IsWindows() && !OperatingSystem.IsWindowsVersionAtLeast(10, 0, 16299);

    /// <summary>Disables Nagle's algorithm, and enables keep-alives that detect a dead host in about 30 s.</summary>
    /// <remarks>Every option is optional, because leases detect failures without them.</remarks>
    public static void Configure(Socket socket)
    {
        Try(() => socket.NoDelay = true);
        if (IsOldWindows)
        {
            // The retry count is fixed at ten here, so use a shorter interval.
            var values = new byte[3 * sizeof(int)];
            BinaryPrimitives.WriteInt32LittleEndian(values, 1);
            BinaryPrimitives.WriteInt32LittleEndian(values.AsSpan(sizeof(int)), KeepAliveAfterSeconds * 1_000);
            BinaryPrimitives.WriteInt32LittleEndian(values.AsSpan(2 * sizeof(int)), KeepAliveEverySeconds * 1_000 / 2);
            var code = IOControlCode.KeepAliveValues;
            Try(() => socket.IOControl(code, values, null));
            return;
        }

        Try(() => socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true));
        Try(() => socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, KeepAliveAfterSeconds));
        Try(() => socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, KeepAliveEverySeconds));
        Try(() => socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, KeepAliveTries));
    }

    /// <summary>
    /// Disables keep-alives on an idle connection, because a new owner of the address would reply to one with a reset (rule 6).
    /// </summary>
    public static void StopKeepAlive(Connection connection)
    {
        try
        {
            connection.Socket?.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, false);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The connection is already closed.
        }
    }

    /// <summary>
    /// Makes a refused connection fail immediately. By default Windows retries for two seconds, which exceeds the probe timeout. A lost SYN
    /// is then not retransmitted either, so the caller must retry.
    /// </summary>
    public static void ReportRefusalAtOnce(Socket socket)
    {
        if (OperatingSystem.IsWindows() && !IsOldWindows)
        {
            // Without this option, a crash is detected when the lease expires.
            Try(() => socket.IOControl(InitialRetransmission, NoRetransmission, null));
        }
    }

    private static void Try(Action setOption)
    {
        try
        {
            setOption();
        }
        catch (SocketException)
        {
            // The system lacks the option, or the connection has closed, which its first read reports.
        }
    }
}
