using System.Net;

namespace Failover.Configuration;

/// <summary>Formats cluster addresses as they appear in the settings.</summary>
internal static class EndPointText
{
    /// <summary>Formats an address as <c>host:port</c>.</summary>
    public static string Format(EndPoint address) => address is DnsEndPoint name ? $"{name.Host}:{name.Port}" : address.ToString() ?? "";

    /// <summary>Returns the host name or IP address, without the port.</summary>
    public static string HostOf(EndPoint address) => address switch
    {
        DnsEndPoint name => name.Host,
        IPEndPoint { Address: var host } => host.ToString(),
        _ => "",
    };
}
