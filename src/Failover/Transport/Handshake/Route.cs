using System.Net;

namespace Failover.Transport;

/// <summary>
/// Formats a connection's two endpoints. Both sides see the same endpoints unless there is an intermediary (NAT, a proxy or a virtual
/// service address), which may refuse connections while the process behind it is alive.
/// </summary>
internal static class Route
{
    /// <summary>Returns the endpoints as the client sees them.</summary>
    public static string? OfOutbound(Connection connection) => Describe(connection.LocalEndPoint, connection.RemoteEndPoint);

    /// <summary>Returns the endpoints as the server sees them.</summary>
    public static string? OfAccepted(Connection connection) => Describe(connection.RemoteEndPoint, connection.LocalEndPoint);

    /// <summary>Whether both sides see the same endpoints.</summary>
    public static bool IsDirect(Connection outbound, HandshakeResponse response) =>
        response.Route is { } route && route == OfOutbound(outbound);

    /// <summary>
    /// Formats an IP address and port canonically. Returns null for a link-local IPv6 address, which is ambiguous between hosts.
    /// </summary>
    public static string? Describe(EndPoint? endPoint) => endPoint switch
    {
        IPEndPoint { Address.IsIPv4MappedToIPv6: true } mapped => new IPEndPoint(mapped.Address.MapToIPv4(), mapped.Port).ToString(),
        IPEndPoint { Address.IsIPv6LinkLocal: true } => null,
        IPEndPoint address => address.ToString(),
        _ => null,
    };

    private static string? Describe(EndPoint? from, EndPoint? to) =>
        Describe(from) is { } client && Describe(to) is { } server ? $"{client} {server}" : null;
}
