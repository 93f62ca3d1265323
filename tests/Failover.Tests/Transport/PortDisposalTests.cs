using System.Net;
using System.Net.Sockets;
using Failover.Testing;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Rule 6: the listener lives as long as the process may act, and closes last.</summary>
public sealed class PortDisposalTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sessions_and_Raft_streams_close_first_and_the_listener_last(bool memory)
    {
        await using var cluster = new PortCluster(memory ? new InMemoryNetwork() : null);
        var a = await cluster.StartAsync("a");
        var b = await cluster.StartAsync("b");
        var (outbound, accepted) = await a.OpenSessionAsync("b", b);
        var (raft, served) = await a.OpenRaftAsync("b", b);
        Assert.True(accepted.TrySend("goodbye"));

        await b.CloseSessionsAsync().SoonAsync();

        Assert.Equal(["goodbye"], await outbound.ReadToEndAsync().SoonAsync());
        Assert.Equal("closed by this side", accepted.CloseReason);
        Assert.Empty(await raft.ReadToEndAsync().SoonAsync());
        Assert.Equal("closed by this side", served.CloseReason);
        Assert.True(b.AcceptedRaft.Completion.IsCompleted);
        Assert.Equal(ProbeOutcome.Answered, (await a.ProbeAsync("b", Cancellation)).Outcome);
        var refused = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation));
        Assert.Contains("not currently accepting this kind of stream", refused.Message, StringComparison.Ordinal);

        await b.DisposeAsync().AsTask().SoonAsync();

        Assert.Equal(ProbeOutcome.Refused, (await a.ProbeAsync("b", Cancellation)).Outcome);
        Assert.False(b.ListenerFailed.IsCompleted);
        Assert.True(b.AcceptedSessions.Completion.IsCompleted);
    }

    [Fact]
    public async Task Nothing_is_left_open_whatever_was_in_progress()
    {
        var network = new InMemoryNetwork();
        var cluster = new PortCluster(network);
        var a = await cluster.StartAsync("a");
        var b = await cluster.StartAsync("b");
        await a.OpenSessionAsync("b", b);
        await b.OpenSessionAsync("a", a);
        await a.OpenSessionAsync("a", a);
        await a.OpenRaftAsync("b", b);
        var unfinished = await network.For("c").ConnectAsync(cluster.Addresses["b"], Cancellation);
        network.Pause("b");
        var hanging = a.ConnectSessionAsync("b", Cancellation);
        network.Resume("b");
        await Task.WhenAll(a.DisposeAsync().AsTask(), b.DisposeAsync().AsTask()).SoonAsync();
        await cluster.DisposeAsync();

        if (await Record.ExceptionAsync(() => hanging.SoonAsync()) is { } failure)
        {
            Assert.IsAssignableFrom<IOException>(failure);
        }

        await unfinished.DisposeAsync();
        Assert.Equal(0, network.OpenConnections);
    }

    [Fact]
    public async Task A_disposed_port_opens_no_more_connections()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b");
        await a.DisposeAsync();
        await a.DisposeAsync();

        await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("a", Cancellation));
        await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation));
        Assert.Equal(ProbeOutcome.Silent, (await a.ProbeAsync("b", Cancellation)).Outcome);
        await Assert.ThrowsAsync<InvalidOperationException>(() => a.StartAsync(Cancellation));
    }

    [Fact]
    public async Task A_listener_failure_is_reported_and_does_not_look_like_a_crash()
    {
        var network = new InMemoryNetwork();
        await using var cluster = new PortCluster(network);
        var a = await cluster.StartAsync("a", PortCluster.ProbeBriefly);
        var b = await cluster.StartAsync("b");
        var (outbound, _) = await a.OpenSessionAsync("b", b);

        network.FailListener("b");

        var error = Assert.IsType<SocketException>(await b.ListenerFailed.SoonAsync());
        Assert.Equal(SocketError.NetworkDown, error.SocketErrorCode);
        Assert.Equal(ProbeOutcome.Silent, (await a.ProbeAsync("b", Cancellation)).Outcome);
        Assert.Null(outbound.CloseReason);
        await cluster.Log.WaitForAsync(3001, "listener failed");
    }

    [Fact]
    public async Task An_accept_that_the_disposal_aborts_is_no_listener_failure()
    {
        await using var cluster = new PortCluster();
        var port = new ClusterPort(cluster.OptionsOf("a"), new AbortingNetwork(), cluster.Epochs["a"], TimeProvider.System, cluster.Log);
        await port.StartAsync(Cancellation);

        await port.DisposeAsync();

        Assert.False(port.ListenerFailed.IsCompleted);
        Assert.DoesNotContain(cluster.Log.Entries, entry => entry.Id == 3001);
    }

    /// <summary>Reports a cancellation as a socket does if it arrives while the accept is starting.</summary>
    private sealed class AbortingNetwork : IClusterNetwork, IConnectionListener
    {
        public EndPoint EndPoint { get; } = new IPEndPoint(IPAddress.Loopback, 1);

        public ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
            throw new SocketException((int)SocketError.NetworkUnreachable);

        public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) => new(this);

        public async ValueTask<Connection?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw new SocketException((int)SocketError.OperationAborted);
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
