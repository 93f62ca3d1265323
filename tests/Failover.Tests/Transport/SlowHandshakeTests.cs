using System.Threading.Channels;
using Failover.Configuration;
using Failover.Raft;
using Failover.Sessions;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport;

/// <summary>A membership change reopens all connections at once. Repeated TLS handshakes then cost the leases.</summary>
public sealed class SlowHandshakeTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly InMemoryNetwork _network = new();

    [Fact]
    public async Task A_Raft_handshake_may_take_longer_than_the_connect_timeout()
    {
        await using var cluster = new PortCluster(_network, _time);
        var port = new CountingPort(await cluster.StartAsync("a"));
        await cluster.StartAsync("b");
        _network.Pause("b");
        await using var link = CreateLink(cluster, port);
        await Eventually.TrueAsync(() => port.Connects == 1);

        _time.Advance(20 * Timing.Default.ConnectTimeout);
        _network.Resume("b");

        await Eventually.TrueAsync(() => link.IsOpen);
        Assert.Equal(1, port.Attempts);
    }

    [Fact]
    public async Task A_connect_without_a_response_is_still_retried_early()
    {
        await using var cluster = new PortCluster(_network, _time);
        var port = new CountingPort(await cluster.StartAsync("a"));
        _network.BlackHole("b");
        await using var link = CreateLink(cluster, port);
        await Eventually.TrueAsync(() => port.Attempts == 1);

        _time.Advance(2 * Timing.Default.ConnectTimeout);

        await Eventually.TrueAsync(() => port.Attempts == 2);
        Assert.Equal(0, port.Connects);
    }

    [Theory]
    [InlineData(1, (int)ResponseCode.NotServing)]
    [InlineData(2, (int)ResponseCode.DuplicateMember)]
    [InlineData(VoterConfiguration.NoGeneration, (int)ResponseCode.DuplicateMember)]
    public async Task A_new_voter_that_has_not_applied_the_change_is_not_taken_for_a_duplicate(long generation, int expected)
    {
        await using var cluster = new PortCluster(_network);
        await cluster.StartAsync("a", options => options with { Voters = new(options.Voters.Value with { Generation = 2 }) });
        var b = await cluster.StartAsync(
            "b", options => options with { Voters = new(options.Voters.Value with { HasVote = false, Generation = generation }) });

        var error = await Assert.ThrowsAsync<IOException>(() => b.ConnectSessionAsync("a", TestContext.Current.CancellationToken));

        Assert.Equal((ResponseCode)expected, Assert.IsType<HandshakeException>(error.InnerException).Code);
    }

    private MemberLink CreateLink(PortCluster cluster, IRaftPort port) => new(
        "b",
        port,
        new ConsensusSettings { ClusterId = "test", Self = "a", Members = cluster.Addresses, DataDirectory = "", Timing = Timing.Default },
        () => Timing.Default.UpperElectionTimeout,
        _time);

    private sealed class CountingPort(IRaftPort port) : IRaftPort
    {
        private int _attempts;
        private int _connects;

        public int Attempts => Volatile.Read(ref _attempts);

        public int Connects => Volatile.Read(ref _connects);

        public ChannelReader<IFrameChannel> AcceptedRaft => port.AcceptedRaft;

        public Task<IFrameChannel> ConnectRaftAsync(string member, CancellationToken cancellationToken, Action? connected = null)
        {
            Interlocked.Increment(ref _attempts);
            return port.ConnectRaftAsync(member, cancellationToken, () =>
            {
                connected?.Invoke();
                Interlocked.Increment(ref _connects);
            });
        }
    }
}
