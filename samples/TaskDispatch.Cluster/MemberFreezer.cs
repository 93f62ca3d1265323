using Failover.Testing;
using TaskDispatch.Records;

namespace TaskDispatch.Cluster;

/// <summary>Freezes members and controls whether they hold the database's write lock while frozen.</summary>
/// <remarks>
/// SQLite has a single write lock, which a frozen process holds until it resumes. A busy leader holds it much of the time because commits
/// wait for the disk, so a freeze at a random moment often blocks the next leader as well. Cancellation leaves the member running.
/// </remarks>
public sealed class MemberFreezer(DispatchCluster cluster)
{
    /// <summary>Time for a thread to finish the system call that it was in when the signal arrived.</summary>
    private static readonly TimeSpan SyscallTime = TimeSpan.FromMilliseconds(30);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan WorkTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan FreezeTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Freezes a member while it holds no lock, so that the next leader can write.</summary>
    public Task<MemberFreeze> FreezeAsync(string name, CancellationToken cancellationToken) =>
        FreezeAsync(name, withLock: false, cancellationToken);

    /// <summary>
    /// Freezes a member between its leadership check and its write, so that it writes on resuming even if it has been replaced. A member
    /// with nothing to write is frozen at an arbitrary moment.
    /// </summary>
    public async Task<MemberFreeze> FreezeBeforeWriteAsync(string name, CancellationToken cancellationToken)
    {
        var member = cluster.Member(name);
        using (var gate = await WriteGate.CloseAsync(cluster.ConnectionString, WorkTimeout, cancellationToken))
        {
            if (gate is not null)
            {
                var at = BootClock.NowNanoseconds;
                member.Send(ProcessSignal.Stop);
                using var locks = new DatabaseLocks(cluster.ConnectionString);
                if ((await locks.HeldByAsync(member.Id, CancellationToken.None)).Count == 0)
                {
                    return new MemberFreeze(at, HasLock: false);
                }

                member.Send(ProcessSignal.Continue);
            }
        }

        return await FreezeAsync(name, cancellationToken);
    }

    /// <summary>Freezes a member during a write, which blocks all other writers until it resumes.</summary>
    public Task<MemberFreeze> FreezeWritingAsync(string name, CancellationToken cancellationToken) =>
        FreezeAsync(name, withLock: true, cancellationToken);

    /// <summary>
    /// Retries until the lock state is as requested. After 20 s it leaves the member frozen and reports the actual state.
    /// </summary>
    private async Task<MemberFreeze> FreezeAsync(string name, bool withLock, CancellationToken cancellationToken)
    {
        var member = cluster.Member(name);
        using var locks = new DatabaseLocks(cluster.ConnectionString);
        using var timeout = new CancellationTokenSource(FreezeTimeout);
        while (true)
        {
            // Wait for the requested state first. On a slow disk writes are long, so a signal at a random moment would usually miss it.
            while (!IsWanted(await locks.HeldByAsync(member.Id, cancellationToken)) && !timeout.IsCancellationRequested)
            {
                await Task.Delay(PollInterval, TimeProvider.System, cancellationToken);
            }

            var at = BootClock.NowNanoseconds;
            member.Send(ProcessSignal.Stop);
            try
            {
                await Task.Delay(SyscallTime, TimeProvider.System, cancellationToken);
                var held = await locks.HeldByAsync(member.Id, cancellationToken);
                if (IsWanted(held) || timeout.IsCancellationRequested)
                {
                    return new MemberFreeze(at, held.Contains(DatabaseLocks.WriteByte));
                }
            }
            catch (OperationCanceledException)
            {
                member.Send(ProcessSignal.Continue);
                throw;
            }

            member.Send(ProcessSignal.Continue);
            await Task.Delay(PollInterval, TimeProvider.System, cancellationToken);
        }

        bool IsWanted(IReadOnlyList<int> held) => withLock ? held.Contains(DatabaseLocks.WriteByte) : held.Count == 0;
    }
}
