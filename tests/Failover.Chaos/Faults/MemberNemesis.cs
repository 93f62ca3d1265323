using Failover.Chaos.Operators;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>Changes the voter set under load, and kills or freezes members at random points of the change.</summary>
internal sealed class MemberNemesis : INemesis
{
    /// <summary>About the duration of an undisturbed change, so that a kill can hit any of its steps.</summary>
    private static readonly TimeSpan MaxChangeDuration = TimeSpan.FromMilliseconds(800);

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Members);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        var fault = injection.Fault;
        var random = new Random(fault.Choice);
        var (leader, coordinator) = await arena.RolesAsync();
        var subject = fault.Choose(arena.Names);
        string[] victims = fault.Kind switch
        {
            FaultKind.ChangeVotersKillSubject => [subject],
            FaultKind.ChangeVotersKillLeader => [leader],
            FaultKind.ChangeVotersKillCoordinator => [coordinator],
            FaultKind.ChangeVotersKillAll => [.. arena.Names],
            _ => [],
        };

        // With three members, only the one being removed may be frozen, because the other two are needed for a majority.
        string[] frozen = fault.Kind != FaultKind.ChangeVotersWhileFrozen ? []
            : arena.Names.Count == 3 ? [subject]
            : [arena.Names.First(name => name != subject && name != leader)];
        injection.Begin($"{subject}; {string.Join(", ", [.. victims, .. frozen])} hit; {leader} led, {coordinator} coordinated");
        injection.MayEndLeadership = victims.Contains(leader) || frozen.Contains(leader) || victims.Length >= arena.Majority;
        injection.Victims = [.. victims, .. frozen];

        Array.ForEach(frozen, member => arena.Send(member, ProcessSignal.Stop));
        foreach (var verb in new[] { "remove", "add" })
        {
            if (verb == "add" && frozen.Contains(subject))
            {
                arena.Send(subject, ProcessSignal.Continue);
            }

            var change = arena.Operators.ChangeVotersAsync(verb, subject);
            await arena.PassAsync(MaxChangeDuration * random.NextDouble());
            Array.ForEach(victims, arena.Kill);
            await arena.RestartAsync(victims);
            Count(verb, await change);
        }

        Array.ForEach(frozen, member => arena.Send(member, ProcessSignal.Continue));
        injection.Check(await VoterView.RestoreAsync(arena) is var problem && problem is null, problem ?? "");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private void Count(string verb, string? outcome)
    {
        var name = $"change of who votes: {verb}: {outcome ?? OutcomeNames.Unknown}";
        _events[name] = _events.GetValueOrDefault(name) + 1;
    }
}
