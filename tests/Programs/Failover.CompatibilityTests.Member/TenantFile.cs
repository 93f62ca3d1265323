using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.CompatibilityTests.Member;

/// <summary>Reads the keys of the automatic group <c>tenant</c> and the approved group <c>ledger</c> from a file.</summary>
internal sealed class TenantFile(string path) : IElectionKeySource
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
        failover.Services.AddSingleton(new TenantFile(path));
        failover.UseKeys<TenantFile>("tenant", Interval).UseKeys<TenantFile>("ledger", Interval);
    }

    public async Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
        await File.ReadAllLinesAsync(path, cancellationToken);
}
