using System.Diagnostics;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Checks that the cluster converges and becomes idle once the faults have stopped.</summary>
internal sealed class LivenessChecker(RandomCluster cluster, SafetyChecker safety, Journal journal)
{
    /// <summary>An idle coordinator of five voters writes about 100 times a second.</summary>
    private const int MaxWritesPerSecond = 250;

    /// <summary>Convergence normally takes a second or two. The bound separates "never" from "on a busy machine".</summary>
    private static readonly TimeSpan Bound = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan IdleWindow = TimeSpan.FromSeconds(1);

    /// <summary>Returns false if the cluster does not converge, in which case the scenario cannot continue.</summary>
    public async Task<bool> CheckAsync()
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            await cluster.StartMissingAsync();
            if ((FindDivergence() ?? await FindActivityAsync() ?? FindDivergence()) is not var (rule, evidence))
            {
                var state = cluster.Running.First().State;
                journal.Step($"converged at entry {state.Index} with voters {string.Join(", ", cluster.Voters)}");
                safety.OnConverged(state);
                return true;
            }

            if (Stopwatch.GetElapsedTime(started) > Bound)
            {
                journal.Report(rule, $"{evidence}\n{string.Join('\n', cluster.Running.Select(Describe))}");
                return false;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
        }
    }

    private static string Describe(MemberInstance member)
    {
        var (status, state) = (member.Operations.Status, member.State);
        var leaders = status.Elections.Select(election => $"{election.Name}: {election.Leader?.Member ?? "none"} in term {election.Term}");
        return $"  {member}: session {status.HasSession}, coordinator {status.Coordinator ?? "none"}, entry {state.Index} "
            + $"of {state.Origin}, voters {string.Join(' ', state.Voters ?? ["as configured"])}, {string.Join(", ", leaders)}";
    }

    private (string Rule, string Evidence)? FindDivergence()
    {
        var members = cluster.Running.ToArray();
        if (RandomCluster.Names.Except(members.Select(member => member.Name)).FirstOrDefault() is { } missing)
        {
            return ("every member starts", $"{missing} does not");
        }

        if (members.FirstOrDefault(member => !member.Operations.Status.HasSession) is { } outside)
        {
            return ("every member gets a session", $"{outside} has none");
        }

        if (members.DistinctBy(member => (member.State.Origin, member.State.Index)).Count() > 1)
        {
            return ("all members apply the same entries", "they differ");
        }

        foreach (var name in RandomCluster.Elections)
        {
            var status = members[0].Operations.Status.Elections.FirstOrDefault(election => election.Name == name);
            if (status is not { Leader: { } leader })
            {
                return ("every election gets a leader", $"'{name}' has none");
            }

            if (members.FirstOrDefault(member => member.Name == leader.Member)?.LeadershipOf(name) is not { IsHeld: true } held
                || held.Term != status.Term)
            {
                return ("the reported leader holds the leadership", $"{leader.Member} does not hold '{name}' in term {status.Term}");
            }
        }

        return null;
    }

    private async Task<(string Rule, string Evidence)?> FindActivityAsync()
    {
        var index = cluster.Running.First().State.Index;
        var before = cluster.Instances.Select(member => (Member: member, member.Traffic!.Connects, member.Traffic.Writes)).ToArray();
        var started = Stopwatch.GetTimestamp();
        await Task.Delay(IdleWindow, TimeProvider.System);
        var traffic = before
            .Select(old =>
                (old.Member, Connects: old.Member.Traffic!.Connects - old.Connects, Writes: old.Member.Traffic.Writes - old.Writes))
            .ToLookup(used => used.Member.IsRunning);
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;

        // Reported at once: unlike a running member, a disposed one has nothing to finish.
        foreach (var (member, connects, _) in traffic[false].Where(used => used.Connects > 0))
        {
            journal.Report("a disposed member makes no connections", $"{member} made {connects} attempts in {seconds:F1} s");
        }

        foreach (var (member, connects, writes) in traffic[true])
        {
            if (connects > 0 || writes > MaxWritesPerSecond * seconds)
            {
                return ("traffic returns to idle", $"{member} made {connects} connections and {writes} writes in {seconds:F1} s");
            }
        }

        return cluster.Running.First().State.Index == index ? null : ("the log stops growing", $"entries follow entry {index}");
    }
}
