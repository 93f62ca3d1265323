using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.AspNetCore.Health;

/// <summary>Checks whether this member leads an election, for load balancers that route only to the leader.</summary>
internal sealed class LeaderCheck(IServiceProvider services, string election, IHttpContextAccessor http) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ResponseWriter.PreventOutputCaching(http.HttpContext);
        var local = services.GetElection(election);
        return Task.FromResult(local.IsLeader
            ? HealthCheckResult.Healthy($"this member leads '{election}'")
            : new HealthCheckResult(
                context.Registration.FailureStatus,
                services.GetOutage(local) is not null
                    ? $"this member does not lead '{election}'; {Problems.DescribeUnknownLeader(election)}"
                    : $"this member does not lead '{election}'; leader: {local.Current.Leader?.Member ?? "none"}"));
    }
}
