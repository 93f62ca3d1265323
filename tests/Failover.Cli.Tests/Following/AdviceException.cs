namespace Failover.Cli.Tests.Following;

/// <summary>The advice did not end a vacancy as it should. The first line names the problem, and the transcript follows.</summary>
internal sealed class AdviceException(string message) : Exception(message);
