using System.Net;
using Failover.Configuration;
using Failover.Testing;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Members a, b and c, of which a test starts the ports that it needs; over TCP on free ports, or in memory.</summary>
internal sealed class PortCluster : IAsyncDisposable
{
    private readonly Dictionary<string, EndPoint> _members = [];
    private readonly CurrentVoters _voters = new(new VoterConfiguration([]));
    private readonly List<ClusterPort> _ports = [];
    private readonly InMemoryNetwork? _memory;
    private readonly TimeProvider _timeProvider;

    public PortCluster(InMemoryNetwork? memory = null, TimeProvider? timeProvider = null)
    {
        _memory = memory;
        _timeProvider = timeProvider ?? TimeProvider.System;
        foreach (var name in new[] { "a", "b", "c" })
        {
            Move(name, memory?.AddressOf(name) ?? new IPEndPoint(IPAddress.Loopback, 1));
        }
    }

    /// <summary>Options for probes that are expected to time out.</summary>
    public static ClusterPortOptions ProbeBriefly(ClusterPortOptions options) =>
        options with { ProbeTimeout = TimeSpan.FromMilliseconds(200) };

    public IReadOnlyDictionary<string, FakeEpochRegistry> Epochs { get; } =
        new[] { "a", "b", "c", "joined" }.ToDictionary(name => name, _ => new FakeEpochRegistry());

    public LogRecorder Log { get; } = new();

    public long RaftTerm { get; set; } = 7;

    public IReadOnlyDictionary<string, EndPoint> Addresses => _members;

    /// <summary>Changes the address at which the ports expect a member.</summary>
    public void Move(string member, EndPoint address)
    {
        _members[member] = address;
        _voters.Update(_ => new VoterConfiguration(_members));
    }

    public ClusterPortOptions OptionsOf(string member) => new()
    {
        ClusterId = "test",
        Self = member,
        Process = Guid.NewGuid(),
        Voters = _voters,
        ProbeTimeout = Eventually.Limit,
        ListenEndPoint = _memory is null ? new IPEndPoint(IPAddress.Loopback, 0) : null,
    };

    /// <summary>Starts a member's port, and publishes its address to the others.</summary>
    public async Task<ClusterPort> StartAsync(string member, Func<ClusterPortOptions, ClusterPortOptions>? change = null)
    {
        var port = Create(member, change);
        await port.StartAsync(TestContext.Current.CancellationToken);
        Move(member, port.LocalEndPoint!);
        return port;
    }

    /// <summary>Starts the port of a non-voting member, which the others do not know.</summary>
    public async Task<ClusterPort> JoinAsync(string member, Func<ClusterPortOptions, ClusterPortOptions> change)
    {
        var voters = new CurrentVoters(_voters.Value with { HasVote = false, Generation = VoterConfiguration.NoGeneration });
        var port = Create(member, options => change(options with { Voters = voters }));
        await port.StartAsync(TestContext.Current.CancellationToken);
        return port;
    }

    public ClusterPort Create(string member, Func<ClusterPortOptions, ClusterPortOptions>? change = null)
    {
        var options = OptionsOf(member);
        if (_timeProvider == TimeProvider.System)
        {
            // A busy machine can stall a handshake for seconds. A test that needs this timeout sets it, or uses a fake clock.
            options = options with { HandshakeTimeout = Eventually.Limit };
        }

        IClusterNetwork network = _memory?.For(member) ?? new TcpClusterNetwork(TimeProvider.System);
        var port = new ClusterPort(change?.Invoke(options) ?? options, network, Epochs[member], _timeProvider, Log)
        {
            FindRaftTerm = () => RaftTerm,
        };
        _ports.Add(port);
        return port;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var port in _ports)
        {
            await port.DisposeAsync();
            Assert.Equal(0, port.OpenConnections);
        }
    }
}
