namespace Failover.Raft;

/// <summary>This member is not the Raft leader in the requested term.</summary>
internal sealed class NotCoordinatorException(string message, Exception? innerException = null)
    : Exception(message, innerException);
