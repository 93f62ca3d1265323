#if HAS_GROUPS
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
#if !HAS_KEY_SOURCE
using Microsoft.Extensions.Hosting;
#endif

namespace Failover.CompatibilityTests.Member;

/// <summary>
/// Keeps the keys of the automatic group <c>tenant</c> and the approved group <c>ledger</c> equal to the lines of a file, in the way that
/// each release's guide shows.
/// </summary>
#if HAS_KEY_SOURCE
internal sealed class TenantFile(string path) : IElectionKeySource
#else
internal sealed class TenantFile(string path, IElectionGroups groups) : BackgroundService
#endif
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    public static void Register(IFailoverBuilder failover, string? path)
    {
        failover.AddElectionGroup("tenant");
        if (path is null)
        {
            return;
        }

        failover.AddElectionGroup("ledger", election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName)
            .AddLeaderService<Worker>("tenant")
            .AddLeaderService<Worker>("ledger");
#if HAS_KEY_SOURCE
        failover.Services.AddSingleton(new TenantFile(path));
        failover.UseKeys<TenantFile>("tenant", Interval).UseKeys<TenantFile>("ledger", Interval);
#else
        failover.Services.AddHostedService(services => new TenantFile(path, services.GetRequiredService<IElectionGroups>()));
#endif
    }

    public async Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
        await File.ReadAllLinesAsync(path, cancellationToken);

#if !HAS_KEY_SOURCE
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        do
        {
            var keys = await GetKeysAsync(stoppingToken);
            await groups.SetAsync("tenant", keys, stoppingToken);
            await groups.SetAsync("ledger", keys, stoppingToken);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
#endif
}
#endif
