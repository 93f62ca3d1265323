using System.Globalization;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Faults;

/// <summary>Runs members with inconsistent settings: a partial rolling restart, and a duplicate member name.</summary>
internal sealed class RolloutNemesis : INemesis
{
    private const int MaxLeaseFactor = 4;

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Rollouts);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    public Task InjectAsync(Arena arena, Injection injection) => injection.Fault.Kind switch
    {
        FaultKind.ChangeLease => ChangeLeaseAsync(arena, injection),
        FaultKind.TwinOfName => StartDuplicateAsync(arena, injection),
        _ => throw new ArgumentOutOfRangeException(nameof(injection), injection.Fault.Kind, "not a fault of this group"),
    };

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>
    /// The successor of the frozen leader must wait for that leader's lease duration, not its own. Sometimes the coordinator is killed
    /// first, so that the next one learns the duration only when members open their sessions.
    /// </summary>
    private async Task ChangeLeaseAsync(Arena arena, Injection injection)
    {
        var random = new Random(injection.Fault.Choice);
        var lease = Arena.Lease * random.Next(1, MaxLeaseFactor + 1);
        var frozenAfter = random.Next(arena.Names.Count);
        injection.Begin(string.Create(CultureInfo.InvariantCulture, $"to {lease.TotalSeconds:F0} s, the leader frozen after {frozenAfter + 1} members"));
        injection.Victims = arena.Names;
        foreach (var (index, member) in arena.Names.Index())
        {
            arena.Send(member, ProcessSignal.Terminate);
            if (!await arena.WaitForExitAsync(member))
            {
                injection.Check(false, $"{member} did not exit.");
                arena.Kill(member);
            }

            await arena.Cluster.EndAsync(member);
            arena.Cluster.Start(member, $"--Failover:LeaseDuration={lease:c}");
            var reason = await arena.SettleAsync(injection.AtNanoseconds);
            injection.Check(reason is null, $"no progress after {member} was started with its new lease. {reason}");
            if (index == frozenAfter)
            {
                await FreezeLeaderAsync(arena, injection, killCoordinator: random.Next(2) == 0);
            }
        }

        Count("lease changed by a rolling restart");
    }

    private static async Task FreezeLeaderAsync(Arena arena, Injection injection, bool killCoordinator)
    {
        var (leader, coordinator) = await arena.RolesAsync();
        arena.Send(leader, ProcessSignal.Stop);
        if (killCoordinator && coordinator != leader)
        {
            arena.Kill(coordinator);
            await arena.RestartAsync(coordinator);
        }

        await arena.PassAsync(injection.Fault.Length);
        arena.Send(leader, ProcessSignal.Continue);
    }

    /// <summary>The legitimate member must keep running, whatever happens to the duplicate at the wrong address.</summary>
    private async Task StartDuplicateAsync(Arena arena, Injection injection)
    {
        var place = injection.Fault.Choose(arena.Names);
        var name = arena.Names[(arena.Names.ToList().IndexOf(place) + 1) % arena.Names.Count];
        injection.Begin($"a second {name} at the address of {place}");
        injection.Victims = [place];
        await arena.KillAndWaitAsync(place);
        await arena.Cluster.EndAsync(place);
        var real = arena.Cluster.Member(name).Id;
        var files = Path.Combine(arena.Cluster.Directory, $"twin-{injection.Fault.Number}");
        var records = $"{files}-records";
        await using (var duplicate = arena.Cluster.Start(
            place,
            $"twin-{injection.Fault.Number}.out",
            [
                .. arena.Cluster.Arguments(place),
                $"--TaskDispatch:Member={name}",
                $"--TaskDispatch:LogFile={files}-.clef",
                $"--TaskDispatch:RecordDirectory={records}",
                $"--Failover:ListenAddress={arena.Cluster.Place(place).ClusterAddress}",
                $"--Failover:DataDirectory={files}",
            ]))
        {
            await arena.PassAsync(TimeSpan.FromSeconds(3) + injection.Fault.Length);
            Count(duplicate.HasExited ? "twin of a name: ended" : "twin of a name: did no harm");
        }

        injection.Check(
            !arena.Cluster.Member(name).HasExited && arena.Cluster.Member(name).Id == real,
            $"the legitimate {name} exited.");
        injection.Check(
            !Directory.Exists(records) || MemberRecordReader.ReadDirectory(records).All(line => line.Kind != RecordKind.LeadershipBegan),
            $"the duplicate {name} became the leader.");
        arena.Cluster.Start(place);
    }

    private void Count(string what) => _events[what] = _events.GetValueOrDefault(what) + 1;
}
