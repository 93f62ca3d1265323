using System.Globalization;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.AspNetCore.Health;

/// <summary>Checks whether the member has a session with a valid lease.</summary>
internal sealed class MemberReadyCheck(IFailoverOperations operations, IHttpContextAccessor http) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ResponseWriter.PreventOutputCaching(http.HttpContext);
        var status = operations.Status;
        return Task.FromResult(status.HasSession
            ? HealthCheckResult.Healthy(string.Create(
                CultureInfo.InvariantCulture, $"member {status.Member} has a session, and a lease for {status.LeaseRemainingMs:F0} ms"))
            : new HealthCheckResult(
                context.Registration.FailureStatus,
                $"member {status.Member} has no session; coordinator: {status.Coordinator ?? "unknown"}"));
    }
}
