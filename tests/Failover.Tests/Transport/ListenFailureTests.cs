using System.Net;
using System.Net.Sockets;

namespace Failover.Tests.Transport;

/// <summary>A member that cannot listen reports the address, the setting and the fix.</summary>
public sealed class ListenFailureTests
{
    [Fact]
    public async Task A_port_used_by_another_member_is_reported_with_its_name()
    {
        await using var cluster = new PortCluster();
        var taken = (await cluster.StartAsync("b", options => options with { Application = "Billing", ClusterId = "other" })).LocalEndPoint!;

        var error = await Assert.ThrowsAsync<SocketException>(() => cluster.StartAsync("a", options => options with { ListenEndPoint = taken }));

        Assert.Equal(SocketError.AddressAlreadyInUse, error.SocketErrorCode);
        Assert.Equal(
            $"Member 'a' cannot listen on {taken} (Failover:ListenAddress): the port is in use by member 'b' " +
            "of the application 'Billing', " +
            "which belongs to another cluster. Stop that process, or choose another port.",
            error.Message);
    }

    [Fact]
    public async Task A_port_used_by_another_program_is_reported_as_taken()
    {
        await using var cluster = new PortCluster();
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        cluster.Move("a", other.LocalEndpoint);

        var error = await Assert.ThrowsAsync<SocketException>(() => cluster.StartAsync("a", options => options with { ListenEndPoint = null }));

        Assert.Contains("(Failover:Members:a): the port is in use by another process.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_address_of_another_machine_suggests_the_setting_for_published_ports()
    {
        await using var cluster = new PortCluster();
        cluster.Move("a", new IPEndPoint(IPAddress.Parse("192.0.2.10"), 7101));

        var error = await Assert.ThrowsAsync<SocketException>(() => cluster.StartAsync("a", options => options with { ListenEndPoint = null }));

        Assert.Equal(SocketError.AddressNotAvailable, error.SocketErrorCode);
        Assert.Contains("set Failover:ListenAddress to '*:7101'", error.Message, StringComparison.Ordinal);
    }
}
