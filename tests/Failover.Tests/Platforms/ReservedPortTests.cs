using System.Net;
using System.Net.Sockets;
using Failover.Testing;

namespace Failover.Tests.Platforms;

public sealed class ReservedPortTests
{
    [Fact]
    public async Task A_reserved_port_refuses_connections_until_a_member_listens_on_it()
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var port = new ReservedPort();
        using TcpClient early = new(), late = new();

        var refused = await Assert.ThrowsAsync<SocketException>(
            () => early.ConnectAsync(IPAddress.Loopback, port.Number, cancellation).AsTask());
        using var member = new TcpListener(IPAddress.Loopback, port.Number);
        member.Start();
        await late.ConnectAsync(IPAddress.Loopback, port.Number, cancellation);

        Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
    }

    /// <summary>Linux picks among about 7,000 ports at random, so it repeats itself many times within this number.</summary>
    [Fact]
    public void Ports_that_cannot_be_held_are_still_distinct()
    {
        var ports = Enumerable.Range(0, 500).Select(_ => new ReservedPort(hold: false)).ToList();
        ports.ForEach(port => port.Dispose());

        Assert.Distinct(ports.Select(port => port.Number));
    }
}
