using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.AspNetCore.Health;

/// <summary>
/// Delays a member's readiness until each of its key sources has been read once. It never fails again afterwards, because an outage of a
/// shared database would make all replicas unready, although they keep their keys.
/// </summary>
internal sealed class KeySourcesCheck(IElectionGroups groups, IHttpContextAccessor http) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ResponseWriter.PreventOutputCaching(http.HttpContext);
        var unread = groups.GetUnreadGroups();
        return Task.FromResult(unread.Count == 0
            ? HealthCheckResult.Healthy("every key source has been read")
            : new HealthCheckResult(
                context.Registration.FailureStatus,
                $"the keys of {string.Join(", ", unread)} have not been read yet; a failed read is logged as event 1440"));
    }
}
