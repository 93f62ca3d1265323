using System.Collections.Concurrent;
using System.Net;
using Failover.Configuration;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Failover.IntegrationTests;

/// <summary>A DNS layer over the members' network. An address can resolve differently for each host.</summary>
internal sealed class FakeDns
{
    private readonly ConcurrentDictionary<(string By, EndPoint Address), EndPoint> _moved = new();

    /// <summary>The configured address of a member.</summary>
    public static string AddressOf(string member) => $"10.77.0.{member[1..]}:7400";

    /// <summary>Resolves the member's address to a host without a listener, for one other member.</summary>
    public void Move(string member, string asSeenBy) =>
        _moved[(asSeenBy, IPEndPoint.Parse(AddressOf(member)))] = new IPEndPoint(IPAddress.Parse("127.77.0.99"), 7400);

    /// <summary>Wraps the network of a member that is being built.</summary>
    public void Serve(IServiceCollection services, Func<InMemoryNetwork> memory)
    {
        var network = (IClusterNetwork)services.Last(service => service.ServiceType == typeof(IClusterNetwork)).ImplementationInstance!;
        services.Replace(ServiceDescriptor.Singleton<IClusterNetwork>(
            provider => new View(this, network, memory(), provider.GetRequiredService<ClusterSettings>().Self)));
    }

    private sealed class View(FakeDns addresses, IClusterNetwork network, InMemoryNetwork memory, string member) : IClusterNetwork
    {
        public ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
            network.ConnectAsync(Resolve(endpoint), cancellationToken);

        public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
            network.BindAsync(Resolve(endpoint), cancellationToken);

        private EndPoint Resolve(EndPoint address) =>
            addresses._moved.TryGetValue((member, address), out var moved) ? moved
            : address is IPEndPoint { Address: var host } && host.GetAddressBytes() is [10, 77, 0, var number] ? memory.AddressOf($"n{number}")
            : address;
    }
}
