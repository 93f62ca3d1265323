using Failover.Chaos.Hook;
using Failover.Chaos.Operators;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Diagnostics;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>
/// Changes the voter set, and kills members at a failpoint of the change: the coordinator, another voter, or the new voter.
/// </summary>
internal sealed class ChangeNemesis : INemesis
{
    /// <summary>Up to this many faults are injected to reach every step, even after the round's time is up.</summary>
    private const int MaxFaults = 24;

    /// <summary>Faults last up to five leases, and detecting a dead member takes up to one.</summary>
    private const int LeasesPerFault = 5;

    private static readonly TimeSpan StepBound = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Lateness = TimeSpan.FromSeconds(2);

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);
    private readonly Failpoint[] _steps = [.. Steps];
    private int _next;

    public ChangeNemesis(int seed) => new Random(seed).Shuffle(_steps);

    public static IEnumerable<Failpoint> Steps =>
    [
        Failpoint.VotersProposing, Failpoint.ListEnded, Failpoint.ListClosed, Failpoint.NextLogWritten, Failpoint.NextListWritten,
        Failpoint.NextLogOpening, Failpoint.LaterListReceived, Failpoint.VotersSettling,
    ];

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Changes);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    /// <summary>Whether a failpoint remains at which no member has died. A round must cover all of them.</summary>
    public bool HasMore(Arena arena) => _next < _steps.Length || (_next < MaxFaults && _steps.Any(IsMissing));

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        // Try each failpoint once, then repeat those at which no member has died.
        var step = _next < _steps.Length ? _steps[_next] : _steps.FirstOrDefault(IsMissing, _steps[_next % _steps.Length]);
        _next++;
        var (leader, coordinator) = await arena.RolesAsync();
        var subject = arena.Names.First(name => name != leader && name != coordinator);
        injection.Begin($"{step}, while voter {subject} is removed and added; leader {leader}, coordinator {coordinator}");

        // The first death at the step clears this flag.
        injection.IsMissed = true;
        await ChangeAsync(arena, injection, step, "remove", subject, step switch
        {
            Failpoint.LaterListReceived => [subject],
            Failpoint.VotersSettling => [.. arena.Names.Except([subject])],
            _ => [coordinator],
        });

        (_, coordinator) = await arena.RolesAsync();
        string[] others = [.. arena.Names.Except([subject, coordinator])];
        await ChangeAsync(arena, injection, step, "add", subject, step switch
        {
            // With two voters, both must stay available.
            Failpoint.LaterListReceived => others.Length > 1 ? [others[0]] : [],
            Failpoint.VotersProposing => [coordinator],
            Failpoint.VotersSettling => [.. arena.Names],
            _ => [subject, others[0]],
        });
        injection.Check(await VoterView.RestoreAsync(arena) is var problem && problem is null, problem ?? "");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static string EventOf(Failpoint step) => $"died at {step}";

    private bool IsMissing(Failpoint step) => !_events.Keys.Any(name => name.StartsWith(EventOf(step), StringComparison.Ordinal));

    private async Task ChangeAsync(Arena arena, Injection injection, Failpoint step, string verb, string subject, string[] victims)
    {
        // A member learns of the change from its peers only if it was unavailable during the change.
        var sleeps = step == Failpoint.LaterListReceived;
        foreach (var victim in victims)
        {
            if (sleeps)
            {
                await arena.KillAndWaitAsync(victim);
            }

            arena.Hooks.Arm(victim, step, FailpointAction.Die, times: 1, stall: default);
        }

        var change = arena.Operators.ChangeVotersAsync(verb, subject);
        if (sleeps)
        {
            await change;
            await arena.RestartAsync(victims);
        }

        // Only one coordinator completes the change, and it is not yet known which.
        var expected = step == Failpoint.VotersSettling ? 1 : victims.Length;
        await arena.WaitAsync(() => HaveDied() || (change.IsCompleted && !sleeps), LoadAdjustedTimeout.Of(StepBound));
        if (!HaveDied() && !sleeps)
        {
            // Either the change was rejected, or it is complete and the last victim is late.
            await arena.WaitAsync(HaveDied, Lateness);
        }

        Array.ForEach(victims, arena.Hooks.Disarm);
        foreach (var victim in victims.Where(arena.Hooks.IsDone))
        {
            injection.Check(await arena.WaitForExitAsync(victim), $"{victim} kept running after it killed itself.");
            injection.IsMissed = false;
            arena.CountKill();
            Count($"{EventOf(step)}{(victim == subject ? " as the one whose vote it is about" : "")}, {verb}");
        }

        await arena.PassAsync(injection.Fault.Length / LeasesPerFault);
        await arena.RestartAsync([.. arena.Names.Except(arena.Cluster.Running)]);
        var outcome = await change;
        Count($"change of who votes: {verb}: {outcome ?? OutcomeNames.Unknown}");
        injection.Check(await VoterView.CheckChangeAsync(arena, verb, subject, outcome) is var problem && problem is null, problem ?? "");

        bool HaveDied() => victims.Count(arena.Hooks.IsDone) >= expected;
    }

    private void Count(string what) => _events[what] = _events.GetValueOrDefault(what) + 1;
}
