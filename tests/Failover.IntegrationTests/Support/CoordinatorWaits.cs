using Failover.Testing;

namespace Failover.IntegrationTests;

/// <summary>Waits for what the members know of their coordinator.</summary>
internal static class CoordinatorWaits
{
    /// <summary>Waits until each running member, except the excluded ones, knows a coordinator that matches the condition.</summary>
    public static Task AllKnowCoordinatorAsync(this TestCluster cluster, Func<string, bool> expected, params string[] leftOut) => cluster.WaitUntilAsync(
        () => cluster.Running.All(member => leftOut.Contains(member.Name) || (member.Coordinator is { } name && expected(name))),
        () => string.Join(", ", cluster.Running.Select(member => $"{member.Name} knows {member.Coordinator}")));
}
