using Microsoft.AspNetCore.Authorization;

namespace Failover.AspNetCore.Access;

/// <summary>An authorization policy split into per-request and per-election requirements.</summary>
/// <param name="OfRequest">The requirements that are evaluated once per request.</param>
/// <param name="OfElection">The requirements that are evaluated for each election, or null if there are none.</param>
/// <param name="AsksOnlyOfElections">
/// Whether the policy has only per-election requirements. <paramref name="OfRequest"/> then accepts any authenticated user, which is not
/// sufficient, because that includes the application's customers.
/// </param>
internal sealed record DividedPolicy(AuthorizationPolicy OfRequest, AuthorizationPolicy? OfElection, bool AsksOnlyOfElections);
