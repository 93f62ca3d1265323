using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Failover.Configuration;
using Failover.Following;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Membership;

/// <summary>A non-voting member caches every voter's address, so that it reaches the next coordinator while DNS is down.</summary>
public sealed class VoterNameRefreshTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(5);
    private static readonly IPAddress Original = IPAddress.Parse("127.0.0.11");
    private static readonly IPAddress Moved = IPAddress.Parse("127.0.0.21");
    private static readonly string[] Hosts = ["n1.test", "n2.test", "n3.test"];
    private static readonly Dictionary<string, string> Published = Hosts.ToDictionary(host => host[..2], host => $"{host}:7101");

    private readonly FakeTimeProvider _time = new();
    private readonly ConcurrentQueue<string> _lookups = new();
    private readonly TcpClusterNetwork _network;
    private Func<DnsEndPoint, Task<IPAddress[]>> _respond = _ => Task.FromResult<IPAddress[]>([Original]);

    public VoterNameRefreshTests() => _network = new TcpClusterNetwork(_time, LookUpAsync);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_member_that_follows_one_voter_looks_up_all_voters()
    {
        var voters = new CurrentVoters(new VoterConfiguration([]) { Join = [new IPEndPoint(Original, 7101)] });
        var voter = new FakeVoter("n1", new StateUpdate { Coordinator = "n1", Voters = Published });
        var connector = new VoterConnector(voters, _network, (_, _) => Task.FromResult<IFrameChannel>(voter), Lease, _time);
        var (machine, observer) = (new ListMachine(), new RecordingObserver());
        await using var log = new NonVoterLog(
            voters, connector, machine, observer, new HistoryGuard(), state: null, Lease, _time, NullLogger.Instance);

        await log.StartAsync(Token);

        await Eventually.TrueAsync(() => _lookups.Count >= Hosts.Length);
        Assert.Equal(Hosts, _lookups.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_new_addresses_of_moved_voters_remain_known_while_DNS_fails()
    {
        var connector = CreateConnector();
        await connector.RefreshNamesAsync().SoonAsync();

        _respond = _ => Task.FromResult<IPAddress[]>([Moved]);
        await RefreshAfterIntervalAsync(connector).SoonAsync();
        _respond = _ => throw new SocketException((int)SocketError.TryAgain);
        await RefreshAfterIntervalAsync(connector).SoonAsync();

        Assert.Equal(3 * Hosts.Length, _lookups.Count);
        foreach (var host in Hosts)
        {
            var cached = Assert.Single(await _network.ResolveAsync(new DnsEndPoint(host, 7101), useCache: true, Token));
            Assert.Equal(new IPEndPoint(Moved, 7101), Assert.IsType<ResolvedEndPoint>(cached).Target);
        }
    }

    [Fact]
    public async Task No_name_is_looked_up_again_within_the_interval()
    {
        var connector = CreateConnector();
        await connector.RefreshNamesAsync().SoonAsync();

        _time.Advance(VoterConnector.NameRefreshInterval - TimeSpan.FromSeconds(1));
        await connector.RefreshNamesAsync().SoonAsync();

        Assert.Equal(Hosts.Length, _lookups.Count);
    }

    [Fact]
    public async Task A_name_that_hangs_is_looked_up_once_and_does_not_delay_the_others()
    {
        var connector = CreateConnector();
        var response = new TaskCompletionSource<IPAddress[]>();
        _respond = name => name.Host == Hosts[0] ? response.Task : Task.FromResult<IPAddress[]>([Original]);

        var first = connector.RefreshNamesAsync();
        await Eventually.TrueAsync(() => _lookups.Count == Hosts.Length);
        await Task.WhenAll(Hosts[1..].Select(host => _network.RefreshAsync(new DnsEndPoint(host, 7101)))).SoonAsync();
        var second = RefreshAfterIntervalAsync(connector);
        await Eventually.TrueAsync(() => _lookups.Count(host => host != Hosts[0]) == 4);

        response.SetResult([Original]);
        await Task.WhenAll(first, second).SoonAsync();
        Assert.Single(_lookups, Hosts[0]);
    }

    private VoterConnector CreateConnector()
    {
        var voters = new CurrentVoters(new VoterConfiguration([]).WithPublished(Published));
        return new VoterConnector(voters, _network, (_, _) => throw new IOException("refused"), Lease, _time);
    }

    private Task RefreshAfterIntervalAsync(VoterConnector connector)
    {
        _time.Advance(VoterConnector.NameRefreshInterval);
        return connector.RefreshNamesAsync();
    }

    private Task<IPAddress[]> LookUpAsync(DnsEndPoint name)
    {
        _lookups.Enqueue(name.Host);
        return _respond(name);
    }
}
