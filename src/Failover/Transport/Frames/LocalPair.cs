namespace Failover.Transport;

/// <summary>The open or closed state shared by both ends of a local channel.</summary>
internal sealed class LocalPair
{
    private string? _closeReason;

    public string? CloseReason => Volatile.Read(ref _closeReason);

    public Action OnClosed { get; set; } = () => { };

    public void Close(string reason)
    {
        if (Interlocked.CompareExchange(ref _closeReason, reason, null) is null)
        {
            OnClosed();
        }
    }
}
