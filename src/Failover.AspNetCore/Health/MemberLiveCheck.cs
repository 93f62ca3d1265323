using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.AspNetCore.Health;

/// <summary>
/// Checks that the member has not failed. An outage, or a history that a recovery has replaced, does not count: a restart would not help.
/// </summary>
internal sealed class MemberLiveCheck(IFailoverOperations operations, IHttpContextAccessor http) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ResponseWriter.PreventOutputCaching(http.HttpContext);
        return Task.FromResult(operations.Failure is { } failure
            ? new HealthCheckResult(context.Registration.FailureStatus, $"this member has failed: {failure}")
            : HealthCheckResult.Healthy("this member has not failed"));
    }
}
