using System.Collections.Concurrent;
using System.Threading.Channels;
using Failover.Transport;

namespace Failover.TestSupport;

/// <summary>In-process channels between members, which can silently drop frames in one direction.</summary>
internal sealed class MemberNetwork
{
    private readonly ConcurrentDictionary<(string From, string To), bool> _cuts = new();
    private readonly ConcurrentDictionary<string, Port> _ports = new();
    private readonly ConcurrentDictionary<End, (string From, string To)> _opened = new();

    private TaskCompletionSource _healed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile string? _refusing;

    /// <summary>Called for each frame, with its sender and receiver.</summary>
    public Action<string, string, ReadOnlyMemory<byte>>? Sending { get; set; }

    /// <summary>
    /// Decides by sender and receiver whether a frame is dropped. It may block, provided that nothing else in the sender waits for it.
    /// </summary>
    public Func<string, string, ReadOnlyMemory<byte>, bool>? Loses { get; set; }

    /// <summary>Attaches a member until the result is disposed.</summary>
    public Port Join(string member) => _ports[member] = new Port(this, member);

    public bool Reaches(string from, string to) => !_cuts.ContainsKey((from, to));

    public void Cut(string from, string to) => _cuts[(from, to)] = true;

    /// <summary>Heals a cut. Channels between the two members break, because dropped frames are never resent.</summary>
    public void Heal(string from, string to)
    {
        if (_cuts.TryRemove((from, to), out _))
        {
            Interlocked.Exchange(ref _healed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
            Break(ends => ends == (from, to) || ends == (to, from));
        }
    }

    /// <summary>Partitions a member from all others.</summary>
    public void Silence(string member)
    {
        foreach (var other in _ports.Keys.Where(other => other != member))
        {
            Cut(member, other);
            Cut(other, member);
        }
    }

    /// <summary>Breaks a member's inbound channels and refuses new ones, as a wrong address would. Null ends that.</summary>
    public void RefuseConnectionsTo(string? member)
    {
        _refusing = member;
        Break(ends => ends.To == member);
    }

    /// <summary>Breaks all channels of a member.</summary>
    public void Break(string member) => Break(ends => ends.From == member || ends.To == member);

    private void Break(Func<(string From, string To), bool> isMeant)
    {
        foreach (var (end, _) in _opened.Where(entry => isMeant(entry.Value)))
        {
            end.Close();
        }
    }

    private async Task<IFrameChannel> ConnectAsync(string from, string to, CancellationToken cancellationToken)
    {
        // A channel can still be opened across a one-way cut, so that frames in the other direction arrive.
        for (var healed = Volatile.Read(ref _healed); !Reaches(from, to) && !Reaches(to, from); healed = Volatile.Read(ref _healed))
        {
            await healed.Task.WaitAsync(cancellationToken);
        }

        var outbound = new End(this, from, to);
        if (to == _refusing || !_ports.TryGetValue(to, out var port) || !port.TryAccept(outbound.Other))
        {
            throw new IOException($"Nobody listens for {to}.");
        }

        _opened[outbound] = (from, to);
        return outbound;
    }

    public sealed class Port(MemberNetwork network, string member) : IRaftPort, IDisposable
    {
        private readonly Channel<IFrameChannel> _accepted = Channel.CreateUnbounded<IFrameChannel>();

        public ChannelReader<IFrameChannel> AcceptedRaft => _accepted.Reader;

        public bool IsReachable { get; set; } = true;

        public Task<IFrameChannel> ConnectRaftAsync(string target, CancellationToken cancellationToken, Action? connected = null) =>
            network.ConnectAsync(member, target, cancellationToken);

        public void Dispose()
        {
            _accepted.Writer.TryComplete();
            network.Break(member);
        }

        internal bool TryAccept(IFrameChannel channel) => _accepted.Writer.TryWrite(channel);
    }

    private sealed class End : IFrameChannel
    {
        private readonly Channel<ReadOnlyMemory<byte>> _incoming = Channel.CreateUnbounded<ReadOnlyMemory<byte>>();
        private readonly MemberNetwork _network;
        private readonly string _self;

        public End(MemberNetwork network, string self, string remote, End? other = null)
        {
            _network = network;
            _self = self;
            Remote = new PeerIdentity(remote, Guid.Empty);
            Other = other ?? new End(network, remote, self, this);
        }

        public End Other { get; }

        public PeerIdentity Remote { get; }

        public string? CloseReason { get; private set; }

        public bool TrySend(ReadOnlyMemory<byte> frame)
        {
            _network.Sending?.Invoke(_self, Remote.Member, frame);
            var isLost = !_network.Reaches(_self, Remote.Member) || _network.Loses?.Invoke(_self, Remote.Member, frame) == true;
            return CloseReason is null && (isLost || Other._incoming.Writer.TryWrite(frame));
        }

        public IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync(CancellationToken cancellationToken) => _incoming.Reader.ReadAllAsync(cancellationToken);

        public void Close()
        {
            CloseReason = Other.CloseReason = "closed";
            _incoming.Writer.TryComplete();
            Other._incoming.Writer.TryComplete();
            _network._opened.TryRemove(this, out _);
            _network._opened.TryRemove(Other, out _);
        }

        public ValueTask DisposeAsync()
        {
            Close();
            return ValueTask.CompletedTask;
        }
    }
}
