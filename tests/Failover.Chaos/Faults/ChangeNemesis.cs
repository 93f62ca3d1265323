using Failover.Chaos.Hook;
using Failover.Chaos.Operators;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Diagnostics;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>
/// Changes who votes, and lets members die exactly at a named step of it: the coordinator, another that votes, and the one that gets a vote.
/// </summary>
internal sealed class ChangeNemesis : INemesis
{
    /// <summary>Up to this many faults are injected to reach every step, even after the round's time is up.</summary>
    private const int MaxFaults = 24;

    /// <summary>Faults last for up to five leases, and the dead are missed for up to one.</summary>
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

    public IReadOnlyList<FaultKind> Kinds { get; } = [FaultKind.DieAtStepOfChange];

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    /// <summary>Whether at some step nobody has died yet: a round wants all of them.</summary>
    public bool HasMore(Arena arena) => _next < _steps.Length || (_next < MaxFaults && _steps.Any(IsMissing));

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        // First each in turn, then those at which nobody has died.
        var step = _next < _steps.Length ? _steps[_next] : _steps.FirstOrDefault(IsMissing, _steps[_next % _steps.Length]);
        _next++;
        var (leader, coordinator) = await arena.RolesAsync();
        var subject = arena.Names.First(name => name != leader && name != coordinator);
        injection.Begin($"{step}, while {subject} loses its vote and gets it back; {leader} led, {coordinator} coordinated");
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
            // Of two that vote nobody may be away.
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
        // Who is to hear of the change from others must have been away.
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
            await arena.StartAgainAsync(victims);
        }

        // Only one coordinator says that the change is done, and nobody knows yet which.
        var expected = step == Failpoint.VotersSettling ? 1 : victims.Length;
        await arena.WaitAsync(() => HaveDied() || (change.IsCompleted && !sleeps), LoadAdjustedTimeout.Of(StepBound));
        if (!HaveDied() && !sleeps)
        {
            // It was refused; or it is done, and the last one is late.
            await arena.WaitAsync(HaveDied, Lateness);
        }

        Array.ForEach(victims, arena.Hooks.Disarm);
        foreach (var victim in victims.Where(arena.Hooks.IsDone))
        {
            injection.Check(await arena.EndsAsync(victim), $"{victim} went on after it had killed itself.");
            arena.CountKill();
            Count($"{EventOf(step)}{(victim == subject ? " as the one whose vote it is about" : "")}, {verb}");
        }

        await arena.PassAsync(injection.Fault.Length / LeasesPerFault);
        await arena.StartAgainAsync([.. arena.Names.Except(arena.Cluster.Running)]);
        var outcome = await change;
        Count($"change of who votes: {verb}: {outcome ?? OutcomeNames.Unknown}");
        injection.Check(await VoterView.JudgeAsync(arena, verb, subject, outcome) is var problem && problem is null, problem ?? "");

        bool HaveDied() => victims.Count(arena.Hooks.IsDone) >= expected;
    }

    private void Count(string what) => _events[what] = _events.GetValueOrDefault(what) + 1;
}
