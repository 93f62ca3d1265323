using Failover.Diagnostics;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Failover.Hosting;

/// <summary>Runs the application's health checks, even while its logging providers throw.</summary>
/// <remarks>
/// <see cref="HealthCheckService"/> logs every check, and passes on a provider's exception. That would make all members unhealthy at once.
/// </remarks>
internal sealed class HealthCheckRunner(
    HealthCheckService service,
    IOptions<HealthCheckServiceOptions> options,
    IServiceScopeFactory scopes,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time)
{
    /// <summary>All health checks of the host.</summary>
    public ICollection<HealthCheckRegistration> Registered => options.Value.Registrations;

    /// <summary>Runs the selected checks. Throws if one of them cannot be created.</summary>
    public async Task<HealthReport> RunAsync(Func<HealthCheckRegistration, bool> isSelected, CancellationToken cancellationToken)
    {
        try
        {
            return await service.CheckHealthAsync(isSelected, cancellationToken).ConfigureAwait(false);
        }
#pragma warning disable CA1031 // If a check's constructor threw and not a logger, the second attempt throws as well.
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
#pragma warning restore CA1031
        {
            var started = time.GetTimestamp();
            var runs = Registered.Where(isSelected)
                .Select(async check => (check.Name, await RunWithoutLoggingAsync(check, cancellationToken).ConfigureAwait(false)));
            var entries = await Task.WhenAll(runs).ConfigureAwait(false);
            return new HealthReport(entries.ToDictionary(), time.GetElapsedTime(started));
        }
    }

    private async Task<HealthReportEntry> RunWithoutLoggingAsync(HealthCheckRegistration registration, CancellationToken cancellationToken)
    {
        var scope = scopes.CreateAsyncScope();
        await using var disposal = scope.ConfigureAwait(false);
        var check = registration.Factory(scope.ServiceProvider);
        var started = time.GetTimestamp();
        using var timeout = new CallTimeout(registration.Timeout, time, cancellationToken);
        HealthCheckResult result;
        try
        {
            var context = new HealthCheckContext { Registration = registration };
            result = await check.CheckHealthAsync(context, timeout.Token).ConfigureAwait(false);
        }
#pragma warning disable CA1031 // A check that throws has its registered failure status.
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
#pragma warning restore CA1031
        {
            result = new HealthCheckResult(registration.FailureStatus, error.Message, error);
        }

        return new HealthReportEntry(result.Status, result.Description, time.GetElapsedTime(started), result.Exception, result.Data);
    }
}
