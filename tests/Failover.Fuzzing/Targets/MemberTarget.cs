using Failover.Raft;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Fuzzing.Targets;

/// <summary>
/// A whole member, n1, that receives mutated handshakes, and mutated Raft requests from its peer n2. Members trust each other, so an input may
/// stop n1 with a named error. No input may end the process, hang it, make it grow, or lock the real n2 out.
/// </summary>
internal sealed class MemberTarget : FuzzTarget
{
    private const string Member = "n1";
    private const string Peer = "n2";

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(5);

    private TestCluster? _cluster;
    private ClusterPort _peer = null!;
    private IClusterNetwork _network = null!;
    private long _raftTerm;
    private int _stopped;

    public override string Name => "member";

    public override int Share => 10;

    public override string Remark => $"; {_stopped} members stopped";

    /// <summary>Starts a new member, so that a block can be repeated alone.</summary>
    public override async ValueTask BeginAsync(Random random) => await RestartAsync();

    /// <summary>An input counts as accepted only if Raft responded to it.</summary>
    public override async ValueTask<bool> TryAsync(Random random)
    {
        if (random.Next(4) == 0)
        {
            await SendHandshakeAsync(Mutated(random, WireSamples.Requests(_peer.Options, Member)));
            return false;
        }

        var requests = WireSamples.Raft(_raftTerm);
        var frame = random.Next(3) == 0
            ? Mutated(random, [.. requests.Select(WireSamples.Frame)])
            : WireSamples.Frame(RaftMutator.Mutate(random, requests[random.Next(requests.Count)]));
        return frame.Length > 0 && await SendRaftAsync(frame) is not null;
    }

    /// <summary>The member still accepts its peer.</summary>
    public override async ValueTask EndAsync() => await (await ConnectAsync()).DisposeAsync();

    /// <summary>Sends a frame after a valid handshake. Returns the response, or null if the member closed the channel.</summary>
    public async Task<RaftResponse?> SendRaftAsync(byte[] frame)
    {
        await using var channel = await ConnectAsync();
        using var timeout = new CancellationTokenSource(HangTimeout);
        channel.TrySend(frame);
        await foreach (var received in channel.ReadAllAsync(timeout.Token))
        {
            var response = RaftFrame.ReadResponse(received).Response;

            // A mutated term that was accepted would make all later requests stale.
            _raftTerm = Math.Max(_raftTerm, response.RaftTerm);
            return response;
        }

        return null;
    }

    public override async ValueTask DisposeAsync()
    {
        if (_cluster is not null)
        {
            await _cluster.DisposeAsync();
            await _peer.DisposeAsync();
            _cluster = null;
        }

        await base.DisposeAsync();
    }

    private async Task RestartAsync()
    {
        await DisposeAsync();
        _raftTerm = 1;
        _cluster = new TestCluster(3, failover => failover.AddElection("orders"));
        _network = _cluster.Network.For(Peer);
        _peer = new ClusterPort(
            new ClusterPortOptions
            {
                ClusterId = "failover",
                Self = Peer,
                Process = StateBuilder.ProcessOf(Peer),
                Voters = new(new(_cluster.Names.ToDictionary(name => name, _cluster.Network.AddressOf))),
            },
            _network,
            new NullEpochRegistry(),
            TimeProvider.System,
            NullLogger.Instance);
        await _peer.StartAsync(CancellationToken.None);
        await _cluster.StartAsync(Member);

        // Before any mutated handshake can decide how the cluster bootstraps.
        await (await ConnectAsync()).DisposeAsync();
    }

    /// <summary>Opens a Raft channel as a real peer does, with retries. A member that has stopped is replaced.</summary>
    private async Task<IFrameChannel> ConnectAsync()
    {
        var began = TimeProvider.System.GetTimestamp();
        while (true)
        {
            if (_cluster![Member].Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested)
            {
                _stopped++;
                await RestartAsync();
            }

            try
            {
                return await _peer.ConnectRaftAsync(Member, CancellationToken.None);
            }
            catch (IOException) when (TimeProvider.System.GetElapsedTime(began) < HangTimeout)
            {
                await Task.Delay(RetryDelay, TimeProvider.System);
            }
        }
    }

    /// <summary>Sends the bytes, and reads until the member closes the connection or responds.</summary>
    private async Task SendHandshakeAsync(byte[] handshake)
    {
        await using var connection = await _network.ConnectAsync(_cluster!.Network.AddressOf(Member));
        using var timeout = new CancellationTokenSource(HangTimeout);
        try
        {
            await connection.WriteAsync(handshake);
            connection.CompleteOutput();
            await HandshakeReader.ReadResponseAsync(connection.Input, ProtocolVersions.Current, timeout.Token);
        }
        catch (IOException)
        {
            // The member resets a connection that does not start with a handshake.
        }
    }
}
