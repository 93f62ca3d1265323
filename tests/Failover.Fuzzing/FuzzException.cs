namespace Failover.Fuzzing;

/// <summary>An input caused a failure. The message names the target and the command that reproduces it.</summary>
internal sealed class FuzzException(string message, Exception inner) : Exception(message, inner);
