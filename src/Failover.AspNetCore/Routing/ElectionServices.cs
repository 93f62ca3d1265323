using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Routing;

/// <summary>Resolves elections in the same way as the application does.</summary>
internal static class ElectionServices
{
    /// <summary>
    /// Returns the election that is registered under a name, which may be a test double. Throws <see cref="ArgumentException"/> if there is
    /// none.
    /// </summary>
    public static ILeaderElection GetElection(this IServiceProvider services, string name) =>
        (NameSyntax.GroupOf(name) is null ? services.GetKeyedService<ILeaderElection>(name) : null)
        ?? services.GetRequiredService<ILeaderElectionFactory>().Get(name);

    /// <summary>Why the leader that an election reports may be out of date, or null. A test's substitute is never out of date.</summary>
    public static string? GetOutage(this IServiceProvider services, ILeaderElection election) =>
        services.GetService<IFailoverOperations>()?.Outage is { } outage
        && services.GetService<ILeaderElectionFactory>()?.Find(election.Name) == election
            ? outage
            : null;
}
