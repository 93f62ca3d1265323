namespace Failover.Chaos.Faults;

/// <summary>A command that sets up a fault has failed.</summary>
internal sealed class ShellException(string message) : Exception(message);
