using System.Net;

namespace Failover.Elections;

/// <summary>Rules about the <c>host:port</c> text of a voter.</summary>
internal static class VoterAddress
{
    /// <summary>Whether the port is 0, which marks an address that the other members cannot connect to.</summary>
    public static bool IsUnknown(string address) => address.EndsWith(":0", StringComparison.Ordinal);

    /// <summary>Whether the host is named after the member, as <c>n1</c> in Docker or <c>shop-0.shop-members</c> in Kubernetes.</summary>
    public static bool IsNamedAfter(string address, string member) =>
        address.Length > member.Length
        && address.StartsWith(member, StringComparison.OrdinalIgnoreCase)
        && address[member.Length] is '.' or ':'
        && !IsIpAddress(address);

    /// <summary>Describes a recorded address, with a warning if it is a bare IP address while other voters have host names.</summary>
    public static string Describe(string member, string address, IEnumerable<string> others) =>
        $"{member} is recorded at {address}" + (IsIpAddress(address) && others.Any(other => !IsIpAddress(other))
            ? $". Warning: other voters have host names, and {member} becomes unreachable if this IP address changes. " +
                $"To record a host name, use --address HOST:PORT, or 'failover members move {member} HOST:PORT' afterwards"
            : "");

    private static bool IsIpAddress(string address) => IPEndPoint.TryParse(address, out _);
}
