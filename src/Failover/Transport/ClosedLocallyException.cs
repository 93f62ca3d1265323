namespace Failover.Transport;

/// <summary>This process closed or aborted the connection, so the failure is no evidence about the peer.</summary>
internal sealed class ClosedLocallyException(string message) : IOException(message);
