using Comparison.Columns;
using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Comparison.Faults;

/// <summary>Injects faults into the real processes and links of one cluster, and removes them again.</summary>
internal sealed class FaultInjector(Column column)
{
    public const int FlapCount = 3;

    private const double Loss = 0.15;

    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(15);
    private static readonly TimeSpan FlapDown = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan RunTime = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromSeconds(20);

    private readonly MemberFreezer _freezer = new(column.Cluster);

    /// <summary>Completes when the current fault should end early.</summary>
    private Task _endEarly = Task.CompletedTask;

    private DispatchCluster Cluster => column.Cluster;

    /// <summary>Applies a fault for the given duration. Completes once all processes are running and all links are restored.</summary>
    public Task ApplyAsync(FaultKind kind, TimeSpan duration, CancellationToken cancellationToken) =>
        ApplyAsync(kind, duration, endEarly: new TaskCompletionSource().Task, cancellationToken);

    /// <summary>Applies a fault that ends early when <paramref name="endEarly"/> completes.</summary>
    public async Task ApplyAsync(FaultKind kind, TimeSpan duration, Task endEarly, CancellationToken cancellationToken)
    {
        _endEarly = endEarly;
        var target = kind is FaultKind.KillCoordinator or FaultKind.HangCoordinator ? await CoordinatorAsync() : Target();
        try
        {
            await (kind switch
            {
                FaultKind.KillLeader or FaultKind.KillCoordinator => KillAsync(target, duration, cancellationToken),
                FaultKind.HangLeader => HangAsync(target, _freezer.FreezeBeforeWriteAsync, duration, cancellationToken),
                FaultKind.HangWriting => HangAsync(target, _freezer.FreezeWritingAsync, duration, cancellationToken),
                FaultKind.HangCoordinator => HangAsync(target, FreezeCoordinatorAsync, duration, cancellationToken),
                FaultKind.LoseMajority => LoseMajorityAsync(target, duration, cancellationToken),
                FaultKind.CutLeader => CutAsync(target, duration, cancellationToken),
                FaultKind.LossyLinks => ShapeAsync(target, new LinkShape(TimeSpan.Zero, Loss), duration, cancellationToken),
                FaultKind.SlowLinks => ShapeAsync(target, new LinkShape(Delay, 0), duration, cancellationToken),
                FaultKind.FlapLeader => FlapAsync(target, duration, cancellationToken),
                FaultKind.OverloadLeader => OverloadAsync(target, duration, cancellationToken),
                FaultKind.StopLeader => StopAsync(target, duration, cancellationToken),
                FaultKind.HandOverAndStop => HandOverAndStopAsync(target, duration, cancellationToken),
                FaultKind.RestartAll => RestartAllAsync(duration, cancellationToken),
                _ => throw new ArgumentOutOfRangeException(nameof(kind)),
            });
        }
        finally
        {
            Repair();
        }
    }

    /// <summary>
    /// A fault for the coordinator must not hit the leader, and after an outage one member can keep both roles for minutes. In that case,
    /// this hands the leadership over and returns true.
    /// </summary>
    public async Task<bool> SeparateRolesAsync(CancellationToken cancellationToken) =>
        column.Leader?.Instance.Member == column.State.Coordinator
        && (await column.HandOverAsync("the coordinator is about to fail", cancellationToken)).Done;

    private async Task KillAsync(string target, TimeSpan duration, CancellationToken cancellationToken)
    {
        column.Log.Add($"{target} was killed");
        await KeepDownAsync([target], duration, cancellationToken);
    }

    private async Task HangAsync(
        string target,
        Func<string, CancellationToken, Task<MemberFreeze>> freezeAsync,
        TimeSpan duration,
        CancellationToken cancellationToken)
    {
        var freeze = await freezeAsync(target, cancellationToken);
        column.Ledger.Frozen(column.Instance(target), freeze.AtNanoseconds);
        column.Note(target, "frozen", freeze.AtNanoseconds);
        column.Log.Add($"{target} was frozen{(freeze.HasLock ? " while holding the database lock" : "")}");
        try
        {
            await DelayAsync(duration, cancellationToken);
        }
        finally
        {
            column.Ledger.Resumed(column.Instance(target), BootClock.NowNanoseconds);
            await _freezer.ResumeAsync(target);
            column.Log.Add($"{target} resumed");
        }
    }

    private Task<MemberFreeze> FreezeCoordinatorAsync(string target, CancellationToken cancellationToken) =>
        column.Leader?.Instance.Member == target
            ? _freezer.FreezeAsync(target, cancellationToken)
            : Task.FromResult(_freezer.FreezeNow(target));

    private async Task CutAsync(string target, TimeSpan duration, CancellationToken cancellationToken)
    {
        column.Log.Add($"{target} was partitioned from the other members");
        column.Note(target, "partitioned");
        foreach (var link in LinksOf(target))
        {
            link.Cut();
        }

        await DelayAsync(duration, cancellationToken);
        Repair();
        column.Log.Add($"{target} was reconnected");
    }

    private async Task ShapeAsync(string target, LinkShape shape, TimeSpan duration, CancellationToken cancellationToken)
    {
        var isLossy = shape.Loss > 0;
        column.Log.Add(
            isLossy ? $"{target} loses {Loss:P0} of its packets" : $"{target} has {Delay.TotalMilliseconds} ms of added latency");
        column.Note(target, isLossy ? "lossy" : "slow");
        foreach (var link in LinksOf(target))
        {
            link.Shape = shape;
        }

        await DelayAsync(duration, cancellationToken);
        column.Log.Add($"The links of {target} were restored");
    }

    private async Task FlapAsync(string target, TimeSpan duration, CancellationToken cancellationToken)
    {
        var up = TimeSpan.FromTicks(Math.Max(TimeSpan.TicksPerMillisecond, (duration - (FlapCount * FlapDown)).Ticks / FlapCount));
        for (var i = 0; i < FlapCount && !_endEarly.IsCompleted; i++)
        {
            target = column.Leader?.Instance.Member ?? target;
            await CutAsync(target, FlapDown, cancellationToken);
            await DelayAsync(up, cancellationToken);
        }
    }

    private async Task OverloadAsync(string target, TimeSpan duration, CancellationToken cancellationToken)
    {
        column.Log.Add($"{target} is limited to {RunTime / Slice:P0} of its CPU time");
        column.Note(target, "overloaded");
        var member = Cluster.Member(target);
        var end = BootClock.NowNanoseconds + duration.TotalNanoseconds;
        while (BootClock.NowNanoseconds < end && !_endEarly.IsCompleted)
        {
            member.Send(ProcessSignal.Stop);
            await DelayAsync(Slice - RunTime, cancellationToken);
            member.Send(ProcessSignal.Continue);
            await DelayAsync(RunTime, cancellationToken);
        }

        column.Log.Add($"{target} has its full CPU time again");
    }

    private async Task StopAsync(string target, TimeSpan duration, CancellationToken cancellationToken)
    {
        column.Log.Add($"{target} is shutting down");
        if (column.Leader?.Instance.Member == target)
        {
            column.Ledger.PlanEnd(BootClock.NowNanoseconds);
        }

        Cluster.Member(target).Send(ProcessSignal.Terminate);
        column.Note(target, "stopping");
        await Cluster.Member(target).Exited.WaitAsync(StopTimeout, TimeProvider.System, cancellationToken);
        await DelayAsync(duration, cancellationToken);
    }

    private async Task HandOverAndStopAsync(string target, TimeSpan duration, CancellationToken cancellationToken)
    {
        column.Log.Add($"An operator started a handover from {target}");
        await column.HandOverAsync("a planned stop follows", cancellationToken);
        await StopAsync(target, duration, cancellationToken);
    }

    private async Task RestartAllAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        column.Log.Add("All members were killed");
        await KeepDownAsync(Cluster.Names, duration, cancellationToken);
    }

    /// <summary>Restarts only one member at first, to show that a majority is enough.</summary>
    private async Task LoseMajorityAsync(string leader, TimeSpan duration, CancellationToken cancellationToken)
    {
        string[] others = [.. Cluster.Names.Where(name => name != leader)];
        column.Log.Add($"{string.Join(" and ", others)} were killed");
        await KeepDownAsync(others, duration, cancellationToken);
        Restart(others[0]);

        var deadline = BootClock.NowNanoseconds + RecoveryTimeout.TotalNanoseconds;
        while (column.Leader is null && column.State.Request is null && BootClock.NowNanoseconds < deadline)
        {
            await Task.Delay(Slice, TimeProvider.System, cancellationToken);
        }
    }

    private void Restart(string name)
    {
        column.Start(name);
        column.Note(name, null);
        column.Log.Add($"{name} was restarted");
    }

    /// <summary>Kills members. Waits for their exit even if the fault ends early, because only an exited member is restarted.</summary>
    private Task KeepDownAsync(IReadOnlyList<string> names, TimeSpan duration, CancellationToken cancellationToken)
    {
        foreach (var name in names)
        {
            column.Note(name, "down");
            Cluster.Member(name).Send(ProcessSignal.Kill);
        }

        return Task.WhenAll(names.Select(name => Cluster.Member(name).Exited).Append(DelayAsync(duration, cancellationToken)));
    }

    /// <summary>Restores all links and resumes or restarts all members. Safe to call at any time.</summary>
    private void Repair()
    {
        foreach (var name in Cluster.Names)
        {
            foreach (var link in LinksOf(name))
            {
                link.Shape = LinkShape.Unimpaired;
                link.Heal();
            }

            Cluster.Member(name).Send(ProcessSignal.Continue);
            if (!Cluster.Running.Contains(name))
            {
                Restart(name);
            }

            column.Note(name, null);
        }
    }

    private IEnumerable<Link> LinksOf(string name) => column.Links.Of(name, Cluster.Names);

    /// <summary>Returns the current leader, or else the last leader, or else any running member.</summary>
    private string Target() =>
        column.Leader?.Instance.Member
        ?? (column.Ledger.Spans() is [.., var last] && Cluster.Running.Contains(last.Instance.Member)
                ? last.Instance.Member
                : Cluster.Running.First());

    /// <summary>Returns the coordinator. If it is also the leader, waits for it to step down, which it does after ten seconds.</summary>
    private async Task<string> CoordinatorAsync()
    {
        const int Tries = 150;
        var coordinator = await Cluster.FindCoordinatorAsync();
        for (var attempt = 0; attempt < Tries && (coordinator is null || coordinator == column.Leader?.Instance.Member); attempt++)
        {
            // The query comes last, because a busy cluster can elect another coordinator during the delay.
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
            coordinator = await Cluster.FindCoordinatorAsync();
        }

        return coordinator ?? Target();
    }

    private async Task DelayAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        await Task.WhenAny(Task.Delay(duration, TimeProvider.System, cancellationToken), _endEarly);
        cancellationToken.ThrowIfCancellationRequested();
    }
}
