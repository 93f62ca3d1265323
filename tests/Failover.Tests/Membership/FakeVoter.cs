using System.Threading.Channels;
using Failover.Following;
using Failover.Membership;
using Failover.Serialization;
using Failover.Transport;

namespace Failover.Tests.Membership;

/// <summary>A state channel that responds to each request with the next published update, and otherwise waits.</summary>
internal sealed class FakeVoter : IFrameChannel
{
    private readonly Channel<ReadOnlyMemory<byte>> _responses = Channel.CreateUnbounded<ReadOnlyMemory<byte>>();
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public FakeVoter(string name, StateUpdate update)
    {
        Remote = new PeerIdentity(name, Guid.Empty);
        Publish(update);
    }

    public PeerIdentity Remote { get; }

    public string? CloseReason => null;

    public Task Closed => _closed.Task;

    public void Publish(StateUpdate update)
    {
        ReadOnlyMemory<byte> bytes = CoreCodec.Encode(update);
        _responses.Writer.TryWrite(StateFrames.TakeChunk(ref bytes));
    }

    public bool TrySend(ReadOnlyMemory<byte> frame) => true;

    public IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync(CancellationToken cancellationToken) =>
        _responses.Reader.ReadAllAsync(cancellationToken);

    public ValueTask DisposeAsync()
    {
        _closed.TrySetResult();
        return ValueTask.CompletedTask;
    }
}
