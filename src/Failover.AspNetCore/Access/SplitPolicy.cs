using Microsoft.AspNetCore.Authorization;

namespace Failover.AspNetCore.Access;

/// <summary>An authorization policy split into per-request and per-election requirements.</summary>
/// <param name="PerRequest">The requirements that are evaluated once per request.</param>
/// <param name="PerElection">The requirements that are evaluated for each election, or null if there are none.</param>
/// <param name="IsPerElectionOnly">
/// Whether the policy has only per-election requirements. <paramref name="PerRequest"/> then accepts any authenticated user, which is not
/// sufficient, because that includes the application's customers.
/// </param>
internal sealed record SplitPolicy(AuthorizationPolicy PerRequest, AuthorizationPolicy? PerElection, bool IsPerElectionOnly);
