using Microsoft.Extensions.Configuration;

namespace Failover.Chaos.Hook;

/// <summary>A leader service that delays each release of the leadership by the configured time.</summary>
internal sealed class SlowStoppingService(IConfiguration configuration) : LeaderService
{
    public const string Setting = "Chaos:StopTime";

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(configuration.GetValue<TimeSpan>(Setting), TimeProvider.System, CancellationToken.None);
    }
}
