using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Records the bytes that are sent over a connection.</summary>
internal sealed class RecordingConnection : Connection
{
    private readonly Connection _inner;
    private readonly List<byte> _sent = [];

    public RecordingConnection(Connection inner)
        : base(inner.LocalEndPoint, inner.RemoteEndPoint)
    {
        _inner = inner;
        StartReceiving();
    }

    public byte[] Sent
    {
        get
        {
            lock (_sent)
            {
                return [.. _sent];
            }
        }
    }

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _inner.ReadAsync(buffer);

    protected override ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        lock (_sent)
        {
            _sent.AddRange(bytes.Span);
        }

        return _inner.WriteAsync(bytes, cancellationToken);
    }

    protected override void ShutdownOutput() => _inner.CompleteOutput();

    protected override void CloseTransport(string? abortReason) => _inner.Dispose();
}
