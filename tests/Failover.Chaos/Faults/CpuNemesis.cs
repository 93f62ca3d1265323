using Failover.Chaos.Hook;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>Starves members of CPU time.</summary>
internal sealed class CpuNemesis : INemesis
{
    /// <summary>A cancellation that waits for the blocked pool exceeds this. The report shows the longest actual delay.</summary>
    private static readonly TimeSpan TokenBound = Arena.Lease;

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Processors);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        var (leader, coordinator) = await arena.RolesAsync();
        var length = LengthOf(injection.Fault);
        injection.Begin($"{leader} led, {coordinator} coordinated, for {length.TotalMilliseconds:F0} ms");
        await (injection.Fault.Kind switch
        {
            FaultKind.StarveLeader => StarveAsync(arena, injection, leader),
            FaultKind.StarveCoordinator => StarveAsync(arena, injection, coordinator),
            FaultKind.StarveAll => StarveAsync(arena, injection, [.. arena.Names]),
            FaultKind.StutterLeader => StutterAsync(arena, injection, leader),
            FaultKind.BlockLeaderPool => BlockAsync(arena, injection, length, leader),
            FaultKind.BlockCoordinatorPool => BlockAsync(arena, injection, length, coordinator),
            FaultKind.BlockAllPools => BlockAsync(arena, injection, length, [.. arena.Names]),
            FaultKind.BlockPoolsPastLease or FaultKind.BlockPoolsPastLimit =>
                BlockAsync(arena, injection, length, ChooseTargets(arena, injection, leader, coordinator)),
            _ => throw new ArgumentOutOfRangeException(nameof(injection), injection.Fault.Kind, "not a fault of this group"),
        });
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static TimeSpan LengthOf(Fault fault) => fault.Kind switch
    {
        FaultKind.BlockPoolsPastLease => TimeSpan.FromSeconds(5) * ChaosSettings.Pace,
        FaultKind.BlockPoolsPastLimit => TimeSpan.FromSeconds(20) * ChaosSettings.Pace,
        _ => fault.Length,
    };

    private static string[] ChooseTargets(Arena arena, Injection injection, string leader, string coordinator)
    {
        string[][] choices = [[leader], [coordinator], [.. arena.Names]];
        var targets = choices[injection.Fault.Choice % choices.Length];
        injection.Detail += $", in {string.Join(' ', targets)}";
        return targets;
    }

    private async Task StarveAsync(Arena arena, Injection injection, params string[] members)
    {
        await using var quota = CpuQuota.Impose([.. members.Select(member => arena.Cluster.Member(member).Id)]);
        var eventName = $"starved by {quota.Mechanism}";
        _events[eventName] = _events.GetValueOrDefault(eventName) + 1;
        await arena.PassAsync(injection.Fault.Length);
    }

    /// <summary>Safety rule 5: a leader that cannot renew its lease must be notified of the expiry in time.</summary>
    private async Task BlockAsync(Arena arena, Injection injection, TimeSpan length, params string[] members)
    {
        var controls = members.Select(member => (Member: member, Control: arena.Hooks[member])).ToArray();
        var before = controls.Sum(member => member.Control[MemberControl.EndsWatched]);
        foreach (var (_, control) in controls)
        {
            control[MemberControl.LatestTokenMilliseconds] = 0;
            control[MemberControl.Blocks] = 0;
            Volatile.Write(ref control[MemberControl.BlockMilliseconds], (int)length.TotalMilliseconds);
        }

        await arena.PassAsync(length);
        foreach (var (member, control) in controls)
        {
            injection.Check(
                await arena.WaitAsync(() => Volatile.Read(ref control[MemberControl.Blocks]) > 0 || arena.Cluster.Member(member).HasExited, LoadAdjustedTimeout.Of(Arena.SettleBound)),
                $"the thread pool of {member} was not blocked.");
            var late = control[MemberControl.LatestTokenMilliseconds];
            injection.Check(
                late < TokenBound.TotalMilliseconds, $"{member}'s leadership ended {late} ms before its token was cancelled.");
            _events["blocked pools: latest token, ms"] = Math.Max(_events.GetValueOrDefault("blocked pools: latest token, ms"), late);
        }

        var ended = controls.Sum(member => member.Control[MemberControl.EndsWatched]) - before;
        _events["blocked pools: leaderships that ended meanwhile"] = _events.GetValueOrDefault("blocked pools: leaderships that ended meanwhile") + ended;
    }

    private static async Task StutterAsync(Arena arena, Injection injection, string member)
    {
        var random = new Random(injection.Fault.Choice);
        for (var left = injection.Fault.Length; left > TimeSpan.Zero;)
        {
            var (stopped, running) = (TimeSpan.FromMilliseconds(random.Next(5, 100)), TimeSpan.FromMilliseconds(random.Next(1, 20)));
            arena.Send(member, ProcessSignal.Stop);
            await arena.PassAsync(stopped);
            arena.Send(member, ProcessSignal.Continue);
            await arena.PassAsync(running);
            left -= stopped + running;
        }
    }
}
