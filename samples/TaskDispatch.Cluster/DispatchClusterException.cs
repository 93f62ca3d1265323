namespace TaskDispatch.Cluster;

/// <summary>A cluster did not reach an expected state. The message includes the last output of each process.</summary>
public sealed class DispatchClusterException(string message) : Exception(message);
