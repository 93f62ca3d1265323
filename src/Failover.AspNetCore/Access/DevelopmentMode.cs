using System.Net;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Access;

/// <summary>Checks that a request is local: sent directly over loopback, without a proxy.</summary>
internal static class DevelopmentMode
{
    // A local proxy also connects from loopback. The forwarded-headers middleware leaves "X-Original-For" behind.
    private static readonly string[] ProxyHeaders =
        ["Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP", "X-Original-For", "Via"];

    /// <summary>Returns the reason why development mode rejects a request, or null if it is allowed.</summary>
    public static string? FindProblem(HttpContext context)
    {
        var connection = context.Connection;
        if (!IsLoopback(connection.RemoteIpAddress) || !IsLoopback(connection.LocalIpAddress))
        {
            return "it was not sent from this machine over a loopback address";
        }

        // Prevents DNS rebinding: another site can point its name at this machine, but the Host header still has that name.
        if (context.Request.Host.Host.ToUpperInvariant() is not ("LOCALHOST" or "127.0.0.1" or "[::1]"))
        {
            return "its Host header is not localhost, 127.0.0.1 or [::1]";
        }

        return ProxyHeaders.FirstOrDefault(context.Request.Headers.ContainsKey) is { } header
            ? $"its {header} header indicates that it came through a proxy"
            : null;
    }

    private static bool IsLoopback(IPAddress? address) =>
        address is not null && IPAddress.IsLoopback(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address);
}
