namespace Failover.Chaos.CommandLine;

/// <summary>An error that the user can correct. It is printed without a stack trace.</summary>
internal sealed class UsageException(string message) : Exception(message);
