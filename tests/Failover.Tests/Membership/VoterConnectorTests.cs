using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Failover.Configuration;
using Failover.Following;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Membership;

/// <summary>Which voter a non-voting member connects to. The lease is so long that no attempt times out.</summary>
public sealed class VoterConnectorTests
{
    private static readonly DnsEndPoint Name = new("members", 7101);
    private static readonly StateUpdate Ready = new() { Coordinator = "n1" };

    private readonly ConcurrentDictionary<EndPoint, Func<FakeVoter>> _listening = new();
    private readonly ConcurrentQueue<EndPoint> _tried = new();
    private int[] _dns = [];

    [Fact]
    public async Task A_current_voter_is_tried_before_the_join_addresses()
    {
        var voters = Joining(At(1), At(2), At(3));
        voters = voters.WithPublished(new Dictionary<string, string> { ["n4"] = At(4).ToString() });
        _listening[At(4)] = () => new FakeVoter("n4", Ready);

        await using var connection = await ConnectAsync(Connector(voters, new FakeTimeProvider()));

        Assert.Equal([At(4)], _tried);
        Assert.False(connection!.IsFreshJoinAddress);
    }

    [Fact]
    public async Task Voters_that_hang_do_not_delay_the_next_address_until_they_timeout()
    {
        var voters = Joining(At(3));
        voters = voters.WithPublished(new Dictionary<string, string> { ["n1"] = At(1).ToString(), ["n2"] = At(2).ToString() });
        _listening[At(3)] = () => new FakeVoter("n3", Ready);

        await using var connection = await ConnectAsync(Connector(voters));

        Assert.Equal(("n3", true), (connection!.Channel.Remote.Member, connection.IsFreshJoinAddress));
    }

    [Fact]
    public async Task Every_address_of_a_name_is_tried()
    {
        _dns = [1, 2, 3, 4];
        _listening[At(2)] = () => new FakeVoter("self", new StateUpdate { IsNonVoter = true });
        _listening[At(4)] = () => new FakeVoter("n4", Ready);

        await using var connection = await ConnectAsync(Connector(Joining(Name)));

        Assert.Equal(("n4", Name), (connection!.Channel.Remote.Member, connection.Address));
    }

    [Fact]
    public async Task The_first_voter_to_learn_the_coordinator_wins_and_the_others_are_closed()
    {
        var (partitioned, healthy) = (new FakeVoter("n1", new StateUpdate()), new FakeVoter("n2", new StateUpdate()));
        healthy.Publish(Ready);
        var voters = Joining(At(2));
        voters = voters.WithPublished(new Dictionary<string, string> { ["n1"] = At(1).ToString() });
        (_listening[At(1)], _listening[At(2)]) = (() => partitioned, () => healthy);

        await using var connection = await ConnectAsync(Connector(voters));

        Assert.Same(healthy, connection!.Channel);
        await partitioned.Closed.WaitAsync(TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Only_a_DNS_response_of_the_current_search_is_fresh()
    {
        var time = new FakeTimeProvider();
        var connector = Connector(Joining(Name), time);
        _dns = [1];
        _listening[At(1)] = () => new FakeVoter("n1", Ready);
        await using var fresh = await ConnectAsync(connector, RequireFresh);

        _dns = [];
        time.Advance(DnsCache.TimeToLive);
        await using var cached = await ConnectAsync(connector, RequireFresh);

        Assert.NotNull(fresh);
        Assert.Null(cached);
        Assert.Equal("cached", connector.Problem);

        static VoterRating RequireFresh(VoterConnection connection) =>
            connection.IsFreshJoinAddress ? VoterRating.Fallback : throw new IOException("cached");
    }

    [Fact]
    public void The_address_at_which_a_voter_responded_is_forgotten_when_it_moves()
    {
        var voters = Joining(At(1));
        voters = voters.WithPublished(new Dictionary<string, string> { ["n1"] = At(1).ToString() });
        voters = voters.WithResponse("n1", At(1));

        voters = voters.WithPublished(new Dictionary<string, string> { ["n1"] = At(2).ToString() });

        Assert.Equal(At(2), voters.Members["n1"]);
    }

    private static IPEndPoint At(int host) => new(new IPAddress([127, 0, 0, (byte)host]), Name.Port);

    private static VoterConfiguration Joining(params EndPoint[] join) => new([]) { Join = [.. join] };

    private static VoterRating Rate(VoterConnection connection) =>
        connection.Response.IsNonVoter ? throw new IOException("not a voter")
        : connection.Response.Coordinator is null ? VoterRating.Waiting
        : VoterRating.Ready;

    private static Task<VoterConnection?> ConnectAsync(VoterConnector connector, Func<VoterConnection, VoterRating>? rate = null) =>
        connector.ConnectAsync(new StateQuery(null, 0, 1), rate ?? Rate, TestContext.Current.CancellationToken)
            .WaitAsync(TimeSpan.FromMinutes(1), TimeProvider.System);

    private VoterConnector Connector(VoterConfiguration voters, TimeProvider? time = null) => new(
        new CurrentVoters(voters), new TcpClusterNetwork(time ?? TimeProvider.System, LookUpAsync), OpenAsync, TimeSpan.FromHours(1),
        time ?? TimeProvider.System);

    private Task<IPAddress[]> LookUpAsync(DnsEndPoint name) => _dns.Length == 0
        ? Task.FromException<IPAddress[]>(new SocketException((int)SocketError.HostNotFound))
        : Task.FromResult(_dns.Select(host => At(host).Address).ToArray());

    private async Task<IFrameChannel> OpenAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var target = (address as ResolvedEndPoint)?.Target ?? address;
        _tried.Enqueue(target);
        return _listening.TryGetValue(target, out var accept)
            ? accept()
            : await new TaskCompletionSource<IFrameChannel>().Task.WaitAsync(cancellationToken);
    }
}
