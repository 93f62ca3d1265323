using Failover.Testing;
using TaskDispatch.Records;
using TaskDispatch.Store;

namespace TaskDispatch.Cluster;

/// <summary>Freezes a leader at a chosen moment of its writes, by holding them at its <see cref="WriteFailpoint"/> first.</summary>
/// <remarks>
/// SQLite has a single write lock, which a frozen process holds until it resumes. A busy leader holds it much of the time because commits
/// wait for the disk, so a freeze at a random moment often blocks the next leader as well. Cancellation leaves the member running.
/// </remarks>
public sealed class MemberFreezer(DispatchCluster cluster)
{
    private static readonly TimeSpan ResultTimeout = TimeSpan.FromSeconds(5);

    /// <summary>A leader writes many times a second, so only a member that does not lead reaches this.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Freezes a leader while it holds no lock, so that the next leader can write.</summary>
    public async Task<MemberFreeze> FreezeAsync(string name, CancellationToken cancellationToken)
    {
        await TryHoldAsync(name, WriteMoment.BeforeWrite, WriteTimeout, cancellationToken);
        return FreezeNow(name);
    }

    /// <summary>
    /// Freezes a leader between its leadership check and a task's result, so that it writes on resuming even if it has been replaced. A
    /// leader without tasks is frozen before another write.
    /// </summary>
    public async Task<MemberFreeze> FreezeBeforeWriteAsync(string name, CancellationToken cancellationToken) =>
        await TryHoldAsync(name, WriteMoment.BeforeResult, ResultTimeout, cancellationToken)
            ? FreezeNow(name)
            : await FreezeAsync(name, cancellationToken);

    /// <summary>Freezes a leader during a write, which blocks all other writers until it resumes.</summary>
    public async Task<MemberFreeze> FreezeWritingAsync(string name, CancellationToken cancellationToken)
    {
        var hasLock = await TryHoldAsync(name, WriteMoment.InWrite, WriteTimeout, cancellationToken);
        return FreezeNow(name) with { HasLock = hasLock };
    }

    /// <summary>Freezes a member at once, which suits one that does not write.</summary>
    public MemberFreeze FreezeNow(string name)
    {
        var at = BootClock.NowNanoseconds;
        cluster.Member(name).Send(ProcessSignal.Stop);
        return new MemberFreeze(at, HasLock: false);
    }

    /// <summary>Resumes a frozen member, and lets its held write continue.</summary>
    public Task ResumeAsync(string name)
    {
        cluster.Member(name).Send(ProcessSignal.Continue);
        return SendAsync(name, WriteFailpoint.ReleaseLine);
    }

    private async Task<bool> TryHoldAsync(string name, WriteMoment moment, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var command = WriteFailpoint.HoldLine(moment);
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        cluster.Printed += OnPrinted;
        try
        {
            await SendAsync(name, command);
            await reached.Task.WaitAsync(timeout, TimeProvider.System, cancellationToken);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
        catch (OperationCanceledException)
        {
            await SendAsync(name, WriteFailpoint.ReleaseLine);
            throw;
        }
        finally
        {
            cluster.Printed -= OnPrinted;
        }

        void OnPrinted(string member, string line)
        {
            if (member == name && line == command)
            {
                reached.TrySetResult();
            }
        }
    }

    private async Task SendAsync(string name, string line)
    {
        try
        {
            await cluster.Member(name).WriteLineAsync(line);
        }
        catch (IOException)
        {
            // The process has exited, as every member does after Ctrl+C in a terminal.
        }
    }
}
