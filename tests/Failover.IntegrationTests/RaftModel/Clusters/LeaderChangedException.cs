namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>A leadership has ended although the scenario expected it to last.</summary>
internal sealed class LeaderChangedException(string message) : Exception(message);
