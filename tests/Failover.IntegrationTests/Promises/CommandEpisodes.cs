using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Episodes in which two operators use the CLI, and rely on its output. Each returns whether it reached its situation.</summary>
internal sealed class CommandEpisodes(
    RandomCluster cluster, Application application, CliOperators operators, Auditor auditor, KeyChurn churn, Journal journal)
{
    private int _replacements;

    /// <summary>A replica crashes. Its replacement, which has a new name, joins between the first approval and the second.</summary>
    public async Task<bool> ReplaceBetweenApprovalsAsync()
    {
        var led = application.FindServed().Where(service => Workload.Of(service.Key)!.Approvals == 2)
            .ToLookup(service => service.Value, service => service.Key);
        var crashed = RandomCluster.Names.Except(RandomCluster.Servers).MaxBy(member => led[member].Count())!;
        var failed = led[crashed].ToArray();
        journal.Step($"crash {crashed}");
        await cluster.CrashAsync(crashed);

        // The CLI prints counts only for several elections.
        if (failed.Length < 2 || !await WaitForAllAsync(failed, election => election.Request?.Candidate is not null))
        {
            return false;
        }

        var first = await operators.ApproveAsync(Operators.Names[0], failed);
        await auditor.CheckReportAsync(first);

        var replacement = $"replacement-{++_replacements}";
        journal.Step($"start {replacement} in place of {crashed}");
        application.Replaced[replacement] = crashed;
        await cluster.StartAsync(replacement);
        var hasJoined = await WaitForAllAsync(failed, election => election.Candidates.Any(candidate => candidate.Member == replacement));

        // A revision of the requests would follow within this time.
        await Task.Delay(Application.NobodyLeadsFor, TimeProvider.System);
        var second = await operators.ApproveAsync(Operators.Names[1], failed);
        await auditor.CheckReportAsync(second);
        await cluster.StopAsync(replacement);
        return hasJoined && first?.Waiting == failed.Length && second?.Promoted == failed.Length;
    }

    /// <summary>While services are slow to stop, a member is drained. Keys then change, and the member restarts.</summary>
    public async Task<bool> DrainSlowServicesAsync()
    {
        if (application.FindServed().GetValueOrDefault("single-2") is not { } member)
        {
            return false;
        }

        application.SlowDownStops();
        var first = await operators.DrainAsync(Operators.Names[0], member);
        await auditor.CheckReportAsync(first);
        var second = await operators.DrainAsync(Operators.Names[1], member);
        await auditor.CheckReportAsync(second);
        for (var change = 0; change < 8; change++)
        {
            churn.ChangeOneKey();
            await Task.Delay(Application.ReadInterval, TimeProvider.System);
        }

        journal.Step($"stop {member}");
        await cluster.StopAsync(member);
        return first is { Promoted: 0, Drained: null } && second is { Promoted: > 0, Drained: not null };
    }

    private Task<bool> WaitForAllAsync(string[] elections, Func<ElectionStatus, bool> condition) => Auditor.TryWaitAsync(
        () => application.Status?.Elections.Count(one => elections.Contains(one.Name) && condition(one)) == elections.Length);
}
