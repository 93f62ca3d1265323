using System.Threading.Channels;
using Failover.Following;
using Failover.Membership;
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

    public Action? OnRequest { get; init; }

    public Task Closed => _closed.Task;

    public void Publish(StateUpdate update)
    {
        foreach (var frame in StateFrames.Encode(update))
        {
            _responses.Writer.TryWrite(frame.ToArray());
        }
    }

    public bool TrySend(ReadOnlyMemory<byte> frame)
    {
        OnRequest?.Invoke();
        return true;
    }

    public IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync(CancellationToken cancellationToken) =>
        _responses.Reader.ReadAllAsync(cancellationToken);

    public ValueTask DisposeAsync()
    {
        _closed.TrySetResult();
        return ValueTask.CompletedTask;
    }
}
