using System.Net;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>A process that uses a member's name at another address is excluded, and does not harm that member.</summary>
public sealed class DuplicateNameTests
{
    private static readonly EpochExchange Claimed = new(new StorageEpoch(7, Guid.NewGuid()), new StorageEpoch(3, Guid.NewGuid()), default);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_duplicate_process_is_given_the_address_of_the_real_member()
    {
        await using var cluster = new PortCluster();
        var a = await StartAsync(cluster, "a");
        await StartAsync(cluster, "b");
        var addressOfB = cluster.Addresses["b"];
        var second = cluster.Create("b");

        var error = await Assert.ThrowsAsync<IOException>(() => second.ConnectRaftAsync("a", Cancellation));

        Assert.Contains($"another process named 'b' is running at {addressOfB}", error.Message, StringComparison.Ordinal);
        Assert.Equal(ResponseCode.DuplicateMember, Assert.IsType<HandshakeException>(error.InnerException).Code);
        Assert.NotNull(a.LocalEndPoint);
    }

    [Fact]
    public async Task No_storage_epochs_are_exchanged_with_a_duplicate()
    {
        await using var cluster = new PortCluster();
        await StartAsync(cluster, "a");
        await StartAsync(cluster, "b");
        cluster.Epochs["a"].Outgoing = cluster.Epochs["b"].Outgoing = Claimed;
        var second = cluster.Create("b", options => options with { ListenEndPoint = new IPEndPoint(IPAddress.Loopback, 0) });

        Assert.Equal(ProbeOutcome.Answered, (await second.ProbeAsync("a", Cancellation)).Outcome);
        Assert.Equal(ProbeOutcome.Answered, (await second.ProbeAsync("a", Cancellation)).Outcome);

        // Only the real member's response to the identity probe may be received.
        Assert.All(cluster.Epochs["b"].Received.Where(received => received.Member == "a" && received.Epochs != Claimed), received => Assert.Equal(default, received.Epochs));
    }

    [Fact]
    public async Task The_member_at_its_own_address_is_recognized_on_its_first_stream()
    {
        await using var cluster = new PortCluster();
        var a = await StartAsync(cluster, "a");
        var b = await StartAsync(cluster, "b");
        var (_, accepted) = await b.OpenRaftAsync("a", a);

        Assert.Equal("b", accepted.Remote.Member);
    }

    private static async Task<ClusterPort> StartAsync(PortCluster cluster, string member)
    {
        var port = await cluster.StartAsync(member);
        cluster.Epochs[member].Senders = new SenderCheck(port.ProbeAsync);
        return port;
    }
}
