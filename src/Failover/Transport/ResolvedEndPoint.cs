using System.Net;

namespace Failover.Transport;

/// <summary>
/// One IP address of a host name. The connection goes to the IP address, and the certificate is checked against the name.
/// </summary>
internal sealed class ResolvedEndPoint(DnsEndPoint name, IPAddress address) : DnsEndPoint(name.Host, name.Port, name.AddressFamily)
{
    public IPEndPoint Target { get; } = new(address, name.Port);
}
