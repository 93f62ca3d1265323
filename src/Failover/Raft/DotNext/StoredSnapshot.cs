using DotNext.IO;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>A snapshot on disk. DotNext sends the file unchanged, including its checksum, to a lagging member.</summary>
internal sealed class StoredSnapshot(SnapshotFile file) : ISnapshot
{
    public string Path => file.Path;

    /// <inheritdoc />
    public long Index => file.Position.Index;

    /// <inheritdoc />
    public long Term => file.Position.RaftTerm;

    /// <inheritdoc />
    public bool IsReusable => true;

    /// <inheritdoc />
    public long? Length => file.Length;

    /// <inheritdoc />
    public async ValueTask WriteToAsync<TWriter>(TWriter writer, CancellationToken token)
        where TWriter : IAsyncBinaryWriter =>
        await writer.WriteAsync(await ReadAsync(token).ConfigureAwait(false), null, token).ConfigureAwait(false);

    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public async Task<byte[]> ReadAsync(CancellationToken token)
    {
        var content = await File.ReadAllBytesAsync(Path, token).ConfigureAwait(false);
        if (!SnapshotFormat.TryDecode(content, out _, out _))
        {
            throw new InvalidDataException($"The snapshot {Path} does not match its checksum.");
        }

        return content;
    }
}
