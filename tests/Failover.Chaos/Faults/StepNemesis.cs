using Failover.Chaos.Hook;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Diagnostics;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>Kills or stalls a member at a failpoint, after giving it work that reaches the failpoint.</summary>
internal sealed class StepNemesis : INemesis
{
    private const int MaxCountdown = 3;

    /// <summary>Up to this many faults are injected to reach every step, even after the round's time is up.</summary>
    private const int MaxFaults = 30;

    /// <summary>A member may need to lag by this many snapshots before it is sent one.</summary>
    private const int SnapshotsAhead = 3;

    private static readonly TimeSpan StepBound = TimeSpan.FromSeconds(15);

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);
    private readonly Failpoint[] _steps = [.. Steps];
    private readonly bool _isOnlyFault;
    private int _next;

    /// <summary>All failpoints except those of a membership change.</summary>
    public static IEnumerable<Failpoint> Steps => Enum.GetValues<Failpoint>().Except(ChangeNemesis.Steps);

    public StepNemesis(int seed, bool isOnlyFault)
    {
        new Random(seed).Shuffle(_steps);
        _isOnlyFault = isOnlyFault;
    }

    /// <summary>Whether a failpoint has not been reached yet. A round must cover all of them.</summary>
    public bool HasMore(Arena arena) => _next < MaxFaults && _steps.Any(step => arena.Hooks.CountOf(step) == 0);

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Steps);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        var step = NextStep(arena.Hooks);
        var (leader, coordinator) = await arena.RolesAsync();
        var other = arena.Names.First(name => name != leader && name != coordinator);
        var victim = step switch
        {
            Failpoint.ReleaseAsked or Failpoint.ServicesEnded or Failpoint.Releasing => leader,
            Failpoint.Proposing or Failpoint.Proposed => coordinator,
            Failpoint.LeadershipBeginning or Failpoint.SnapshotReceived or Failpoint.SnapshotStored
                or Failpoint.PromiseNotWritten or Failpoint.PromiseWritten or Failpoint.EntriesReceived or Failpoint.EntriesAppended
                or Failpoint.Acknowledging => other,
            _ => injection.Fault.Choose([leader, coordinator, other]),
        };
        var times = _isOnlyFault || IsRare(step) ? 1 : 1 + (injection.Fault.Choice % MaxCountdown);
        var action = injection.Fault.Kind == FaultKind.DieAtStep ? FailpointAction.Die : FailpointAction.Stall;
        injection.Begin($"{victim} at {step}, time {times}; {leader} led, {coordinator} coordinated");
        await TriggerAsync(
            arena, step, victim, leader, coordinator, () => arena.Hooks.Arm(victim, step, action, times, injection.Fault.Length));
        await arena.WaitAsync(() => arena.Hooks.IsDone(victim), StepBound);
        arena.Hooks.Disarm(victim);
        var isDone = arena.Hooks.IsDone(victim);
        injection.IsMissed = !isDone;
        Count($"{(action == FailpointAction.Die ? "died" : "stalled")} at {step}{(isDone ? "" : ": not reached in time")}");
        if (isDone && action == FailpointAction.Die)
        {
            injection.Check(await arena.WaitForExitAsync(victim), "it kept running after it killed itself.");
            arena.CountKill();
        }

        if (isDone)
        {
            await arena.PassAsync(injection.Fault.Length);
        }

        await arena.RestartAsync([.. arena.Names.Except(arena.Cluster.Running)]);
    }

    /// <summary>
    /// A round of the whole group prefers failpoints that no member has reached. A round of one fault takes them in order, because without
    /// operators the log may never grow enough for a snapshot.
    /// </summary>
    public Failpoint NextStep(MemberHooks hooks)
    {
        var number = _next++;
        var planned = _steps[number % _steps.Length];
        return _isOnlyFault || number == 0 ? planned : _steps.FirstOrDefault(step => hooks.CountOf(step) == 0, planned);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>Arms the victim, and makes it reach the failpoint.</summary>
    private async Task TriggerAsync(Arena arena, Failpoint step, string victim, string leader, string coordinator, Action arm)
    {
        switch (step)
        {
            case Failpoint.ReleaseAsked or Failpoint.ServicesEnded or Failpoint.Releasing:
                arm();
                await arena.Operators.ResignAsync(leader);
                break;
            case Failpoint.LeadershipBeginning:
                arm();
                await arena.TryHandOverAsync(leader, victim);
                break;
            case Failpoint.PromiseNotWritten or Failpoint.PromiseWritten or Failpoint.FileNotRenamed when victim != coordinator:
                // Force a new Raft term.
                arm();
                await arena.KillAndWaitAsync(coordinator);
                break;
            case Failpoint.SnapshotReceived or Failpoint.SnapshotStored:
                await FallBehindAsync(arena, victim, coordinator);
                arm();
                await arena.RestartAsync(victim);
                break;
            default:
                arm();
                if (_isOnlyFault)
                {
                    // Without operators, nothing else appends to the log.
                    await arena.TryHandOverAsync(leader);
                }

                break;
        }
    }

    /// <summary>Keeps a member down until its peers have compacted the entries that it lacks.</summary>
    private static async Task FallBehindAsync(Arena arena, string victim, string coordinator)
    {
        await arena.KillAndWaitAsync(victim);
        var control = arena.Hooks[coordinator];
        var saved = control.Reached(Failpoint.SnapshotSaved);
        await arena.WaitAsync(() => control.Reached(Failpoint.SnapshotSaved) >= saved + SnapshotsAhead, StepBound);
    }

    private static bool IsRare(Failpoint step) => step is Failpoint.ReleaseAsked or Failpoint.ServicesEnded or Failpoint.Releasing
        or Failpoint.LeadershipBeginning or Failpoint.PromiseNotWritten or Failpoint.PromiseWritten
        or Failpoint.SnapshotReceived or Failpoint.SnapshotStored or Failpoint.SnapshotTaken or Failpoint.SnapshotSaved or Failpoint.FileNotRenamed;

    private void Count(string what) => _events[what] = _events.GetValueOrDefault(what) + 1;
}
