using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Failover.AspNetCore.Health;

/// <summary>
/// Delays the readiness of a voter that has just started until it has a link to every voter that is up. It never fails again afterwards,
/// because a link that breaks later would make both of its voters unready, although both still serve requests. Thread-safe.
/// </summary>
internal sealed class VoterLinksCheck(
    IFailoverOperations operations, IHostApplicationLifetime lifetime, IHttpContextAccessor http, TimeProvider time)
    : IHealthCheck, IHostedService
{
    /// <summary>Twice the time for which CoreDNS caches an address by default.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(60);

    private long _startedAt;
    private volatile bool _hasStarted;
    private volatile bool _wasLinked;

    private bool HasWaitedEnough => _hasStarted && time.GetElapsedTime(Volatile.Read(ref _startedAt)) >= MaxWait;

    /// <summary>The member joins its cluster only after all hosted services have started, which can take any time.</summary>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        lifetime.ApplicationStarted.Register(() =>
        {
            Volatile.Write(ref _startedAt, time.GetTimestamp());
            _hasStarted = true;
        });
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ResponseWriter.PreventOutputCaching(http.HttpContext);
        if (_wasLinked || FindProblem() is not { } problem)
        {
            _wasLinked = true;
            return Task.FromResult(HealthCheckResult.Healthy("this member has finished waiting for links to the voters"));
        }

        return Task.FromResult(HasWaitedEnough
            ? HealthCheckResult.Healthy($"{problem}, but no longer waits")
            : new HealthCheckResult(context.Registration.FailureStatus, problem));
    }

    private string? FindProblem()
    {
        var status = operations.Status;
        if (!status.HasSession)
        {
            return $"member {status.Member} has no session, so it is unknown which voters are up";
        }

        var missing = status.Members.FirstOrDefault(member => member.Name == status.Member)?.MissingLinks ?? [];
        return missing.Count == 0 ? null : $"member {status.Member} has no link to {string.Join(", ", missing)}";
    }
}
