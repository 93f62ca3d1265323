using System.Net;

namespace Failover.Cli.Http;

/// <summary>The system proxy, bypassed for loopback addresses, which a proxy cannot reach.</summary>
internal sealed class SystemProxy(IWebProxy system) : IWebProxy
{
    /// <summary>The proxy from the environment or the system settings.</summary>
    public static SystemProxy Instance { get; } = new(HttpClient.DefaultProxy);

    public ICredentials? Credentials
    {
        get => system.Credentials;
        set => system.Credentials = value;
    }

    public Uri? GetProxy(Uri destination) => IsBypassed(destination) ? null : system.GetProxy(destination);

    public bool IsBypassed(Uri host) => host.IsLoopback || system.IsBypassed(host);
}
