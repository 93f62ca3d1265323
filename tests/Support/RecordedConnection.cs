namespace Failover.TestSupport;

/// <summary>The traffic of one connection.</summary>
internal sealed class RecordedConnection
{
    /// <summary>Sent by the client.</summary>
    public RecordedBytes Requests { get; } = new();

    /// <summary>Sent by the server.</summary>
    public RecordedBytes Responses { get; } = new();
}
