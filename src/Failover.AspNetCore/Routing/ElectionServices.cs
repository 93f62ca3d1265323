using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Routing;

/// <summary>Finds elections as the application does.</summary>
internal static class ElectionServices
{
    /// <summary>
    /// The election that the application gets under that name: a test may have put another one in its place. Throws
    /// <see cref="ArgumentException"/> where there is none.
    /// </summary>
    public static ILeaderElection GetElection(this IServiceProvider services, string name) =>
        services.GetKeyedService<ILeaderElection>(name) ?? services.GetRequiredService<ILeaderElectionFactory>().Get(name);

    /// <summary>Why the leader that an election reports may be out of date, or null. A test's substitute is never out of date.</summary>
    public static string? GetOutage(this IServiceProvider services, ILeaderElection election) =>
        services.GetService<IFailoverOperations>()?.Outage is { } outage
        && services.GetService<ILeaderElectionFactory>() is { } factory
        && factory.Names.Contains(election.Name)
        && factory.Get(election.Name) == election
            ? outage
            : null;
}
