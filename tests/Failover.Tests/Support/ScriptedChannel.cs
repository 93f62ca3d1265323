using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Transport;

namespace Failover.Tests;

/// <summary>A session channel whose incoming messages the test supplies.</summary>
internal sealed class ScriptedChannel(PeerIdentity remote) : IFrameChannel
{
    private readonly Channel<(SessionMessage Message, TaskCompletionSource Taken)> _incoming =
        Channel.CreateUnbounded<(SessionMessage, TaskCompletionSource)>();

    public PeerIdentity Remote => remote;

    public string? CloseReason => null;

    /// <summary>Completes when the reader has passed the message on.</summary>
    public Task DeliverAsync(SessionMessage message)
    {
        var taken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _incoming.Writer.TryWrite((message, taken));
        return taken.Task.SoonAsync();
    }

    public bool TrySend(ReadOnlyMemory<byte> frame) => true;

    public async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var (message, taken) in _incoming.Reader.ReadAllAsync(cancellationToken))
        {
            yield return CoreCodec.Encode(message);
            taken.SetResult();
        }
    }

    public ValueTask DisposeAsync()
    {
        _incoming.Writer.TryComplete();
        return ValueTask.CompletedTask;
    }
}
