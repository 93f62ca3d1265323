using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>A member that cannot listen reports the address, the setting and the fix.</summary>
public sealed class ListenFailureTests
{
    private static bool HasIPv6Loopback => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses)
        .Any(unicast => unicast.Address.Equals(IPAddress.IPv6Loopback));

    [Fact]
    public async Task A_port_used_by_another_member_is_reported_with_its_name()
    {
        await using var cluster = new PortCluster(timeProvider: new ManualTime());
        var taken = (await cluster.StartAsync("b", options => options with { Application = "Billing", ClusterId = "other" })).LocalEndPoint!;

        var error = await Assert.ThrowsAsync<SocketException>(
            () => cluster.StartAsync("a", options => options with { ListenEndPoint = taken }).SoonAsync());

        Assert.Equal(SocketError.AddressAlreadyInUse, error.SocketErrorCode);
        Assert.Equal(
            $"Member 'a' cannot listen on {taken} (Failover:ListenAddress): the port is in use by member 'b' " +
            "of the application 'Billing', " +
            "which belongs to another cluster. Stop that process, or choose another port.",
            error.Message);
    }

    [Fact]
    public async Task A_port_that_the_application_itself_uses_is_reported_as_such()
    {
        var clock = new ManualTime();
        await using var cluster = new PortCluster(timeProvider: clock);
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        cluster.Move("a", other.LocalEndpoint);

        var start = cluster.StartAsync("a", options => options with { ListenEndPoint = null });
        await clock.PassAsync(TimeSpan.FromSeconds(1)); // The listener does not respond to the probe.

        var error = await Assert.ThrowsAsync<SocketException>(() => start.SoonAsync());
        var owner = OperatingSystem.IsLinux() ? "this process, probably for its" : "another process, or by this application's";
        Assert.Contains($"(Failover:Members:a): the port is in use by {owner} HTTP server.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_taken_port_on_which_this_process_does_not_listen_is_reported_as_that_of_another()
    {
        Requires.Linux("the socket tables in /proc");
        await using var cluster = new PortCluster();
        using var holder = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        holder.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        holder.SetRawSocketOption(optionLevel: 1 /* SOL_SOCKET */, optionName: 2 /* SO_REUSEADDR */, BitConverter.GetBytes(0));

        var error = await Assert.ThrowsAsync<SocketException>(
            () => cluster.StartAsync("a", options => options with { ListenEndPoint = holder.LocalEndPoint }));

        Assert.Contains("the port is in use by another process. Stop that process", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    public void Only_a_listening_socket_of_this_process_counts_as_its_own(string address)
    {
        Requires.Linux("the socket tables in /proc");
        var ip = IPAddress.Parse(address);
        Assert.SkipWhen(ip.AddressFamily == AddressFamily.InterNetworkV6 && !HasIPv6Loopback, "Requires IPv6.");
        using var socket = new Socket(ip.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(ip, 0));
        var port = ((IPEndPoint)socket.LocalEndPoint!).Port;

        Assert.False(OwnListeners.Include(port));
        socket.Listen();
        Assert.True(OwnListeners.Include(port));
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
