using DotNext.IO;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>A complete, verified snapshot received from a leader.</summary>
internal sealed class ReceivedSnapshot(LogPosition position, ReadOnlyMemory<byte> content) : ISnapshot
{
    /// <inheritdoc />
    public long Index => position.Index;

    /// <inheritdoc />
    public long Term => position.RaftTerm;

    /// <inheritdoc />
    public bool IsReusable => true;

    /// <inheritdoc />
    public long? Length => content.Length;

    /// <inheritdoc />
    public bool TryGetMemory(out ReadOnlyMemory<byte> memory)
    {
        memory = content;
        return true;
    }

    /// <inheritdoc />
    public ValueTask WriteToAsync<TWriter>(TWriter writer, CancellationToken token)
        where TWriter : IAsyncBinaryWriter => writer.WriteAsync(content, null, token);
}
