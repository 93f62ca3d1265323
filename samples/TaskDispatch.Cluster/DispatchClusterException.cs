namespace TaskDispatch.Cluster;

/// <summary>A cluster did not reach an expected state. The message includes the last output of each process.</summary>
/// <param name="message">The message.</param>
public sealed class DispatchClusterException(string message) : Exception(message);
