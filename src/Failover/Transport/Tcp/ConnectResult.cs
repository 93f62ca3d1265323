using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>A connected socket or an error. The error is not thrown, because exceptions are slow and failover waits for it.</summary>
internal readonly record struct ConnectResult(Socket? Socket, SocketException? Error);
