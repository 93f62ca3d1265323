using Medallion.Threading.Postgres;

namespace Failover.Benchmarks.Compared.Members;

/// <summary>The holder of an advisory lock is the leader.</summary>
/// <param name="connectionString">The server's connection string.</param>
/// <param name="isWatched">
/// Whether the holder monitors its lock. DistributedLock then keeps a statement running on the lock's connection, which prevents
/// PostgreSQL from noticing that the client is gone.
/// </param>
internal sealed class PostgresLock(string connectionString, bool isWatched) : IElection
{
    private readonly PostgresDistributedLock _lock = new(new PostgresAdvisoryLockKey("failover-benchmark", allowHashing: true), connectionString);

    public async Task LeadAsync(Func<CancellationToken, Task> act, CancellationToken stopping)
    {
        await using var held = await _lock.AcquireAsync(cancellationToken: stopping);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, isWatched ? held.HandleLostToken : CancellationToken.None);
        await act(ending.Token);
    }
}
