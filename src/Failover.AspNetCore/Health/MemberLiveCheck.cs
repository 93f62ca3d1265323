using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.AspNetCore.Health;

/// <summary>Checks whether the member is running in this process, regardless of its connection to the cluster.</summary>
internal sealed class MemberLiveCheck(IFailoverOperations operations) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        // Throws if the member is not running, which the health check service reports as a failure.
        var status = operations.Status;
        return Task.FromResult(HealthCheckResult.Healthy($"member {status.Member} has applied entry {status.Index}"));
    }
}
