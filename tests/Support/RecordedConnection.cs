namespace Failover.TestSupport;

/// <summary>What passed on a connection.</summary>
internal sealed class RecordedConnection
{
    /// <summary>From the side that dialled.</summary>
    public RecordedBytes Requests { get; } = new();

    /// <summary>From the side that was dialled.</summary>
    public RecordedBytes Answers { get; } = new();
}
