using System.Net;
using Failover.Configuration;
using Failover.Raft;
using Failover.Sessions;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Raft;

/// <summary>Members identify each other by name, so each host may spell the addresses differently.</summary>
public sealed class AddressSpellingTests
{
    private static readonly string[] Names = ["n1", "n2", "n3"];

    [Fact]
    public async Task Members_that_spell_addresses_differently_elect_and_replicate()
    {
        var token = TestContext.Current.CancellationToken;
        var root = Directory.CreateTempSubdirectory("failover-spelling-").FullName;
        using ReservedPort first = new(), second = new(), third = new();
        var addresses = Names.Zip([first, second, third])
            .ToDictionary(member => member.First, member => new IPEndPoint(IPAddress.Loopback, member.Second.Number));
        Dictionary<string, EndPoint>[] lists =
        [
            Names.ToDictionary(name => name, name => (EndPoint)addresses[name]),
            Names.ToDictionary(name => name, name => (EndPoint)new DnsEndPoint($"{name}.test", addresses[name].Port)),
            Names.ToDictionary(name => name, name => (EndPoint)new DnsEndPoint($"{name}.test".ToUpperInvariant(), addresses[name].Port)),
        ];
        List<Member> members = [];
        try
        {
            for (var place = 0; place < Names.Length; place++)
            {
                members.Add(new Member(Names[place], lists[place], Path.Combine(root, Names[place])));
                await members[place].StartAsync(token);
            }

            // Whoever leads, all three apply what it commits.
            for (var entry = 1; members.Any(member => member.Machine.Entries.Length == 0); entry++)
            {
                var leader = await await Task.WhenAny(members.Select(async member =>
                {
                    await member.Observer.Changed.UntilAsync(() => member.Observer.LeadsIn is not null, "leads");
                    return member;
                }));
                try
                {
                    await leader.Log.ProposeAsync(new byte[] { (byte)entry }, leader.Observer.LeadsIn ?? 0, token);
                    await Task.WhenAll(members.Select(member => member.Machine.UntilCountAsync(1)));
                }
                catch (NotCoordinatorException)
                {
                    // Another member leads by now.
                }
            }

            Assert.All(members, member => Assert.Contains(member.Observer.Coordinator, Names));
        }
        finally
        {
            foreach (var member in members)
            {
                await member.DisposeAsync();
            }

            Directory.Delete(root, recursive: true);
        }
    }

    /// <summary>A member with its own port, as in a separate process.</summary>
    private sealed class Member : IAsyncDisposable
    {
        private readonly ClusterPort _port;

        public Member(string name, Dictionary<string, EndPoint> addresses, string directory)
        {
            var voters = new CurrentVoters(new VoterConfiguration(addresses));
            var options = new ClusterPortOptions { ClusterId = "test", Self = name, Process = Guid.NewGuid(), Voters = voters };
            var epochs = TestEpochs.Create();
            _port = new ClusterPort(options, new NamesNetwork(), epochs, TimeProvider.System, NullLogger.Instance)
            {
                FindRaftTerm = () => Log!.RaftTerm,
            };
            var settings = new ConsensusSettings
            {
                ClusterId = "test",
                Self = name,
                Members = addresses,
                DataDirectory = directory,
                Timing = new Timing
                {
                    LowerElectionTimeout = TimeSpan.FromMilliseconds(600),
                    UpperElectionTimeout = TimeSpan.FromMilliseconds(1_000),
                    RequestTimeout = TimeSpan.FromMilliseconds(200),
                    ConnectTimeout = TimeSpan.FromMilliseconds(200),
                },
            };
            Log = new RaftLog(
                settings,
                Machine,
                Observer,
                _port,
                _port.ProbeAsync,
                epochs,
                RaftLogReportAttribute.CreateLogger(name),
                TimeProvider.System);
        }

        public RaftLog Log { get; }

        public ListMachine Machine { get; } = new();

        public RecordingObserver Observer { get; } = new();

        public async Task StartAsync(CancellationToken token)
        {
            await _port.StartAsync(token);
            await Log.StartAsync(token);
        }

        public async ValueTask DisposeAsync()
        {
            await Log.DisposeAsync();
            await _port.DisposeAsync();
        }
    }

    /// <summary>TCP on loopback, where every name resolves to this host.</summary>
    private sealed class NamesNetwork : IClusterNetwork
    {
        private readonly TcpClusterNetwork _tcp = new(TimeProvider.System);

        public ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
            _tcp.ConnectAsync(Resolve(endpoint), cancellationToken);

        public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
            _tcp.BindAsync(Resolve(endpoint), cancellationToken);

        private static EndPoint Resolve(EndPoint endpoint) => endpoint is DnsEndPoint name ? new IPEndPoint(IPAddress.Loopback, name.Port) : endpoint;
    }
}
