using System.Collections;
using Failover.Leaderships;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Leaderships.Services;

/// <summary>What a leader service sees if it overtakes the thread that starts it.</summary>
public sealed class ServiceStartTests
{
    [Fact]
    public async Task The_election_has_the_leadership_when_its_service_starts()
    {
        await using var harness = Harness.Create(failover => failover.AddLeaderService<ScriptedService>(Harness.Election));
        var seen = new TaskCompletionSource<Leadership?>(TaskCreationOptions.RunContinuationsAsynchronously);
        harness.Script.Body = (leadership, _) =>
        {
            seen.SetResult(leadership.GetLeaderElection().Leadership);
            return Task.CompletedTask;
        };
        var election = new LeaderElection(
            Harness.Election,
            new PausingRunners(harness.Orders.Runners, seen.Task),
            harness.Start,
            harness.Driver,
            harness.Watchdog,
            confirmTimeout: Harness.LeaseDuration,
            harness.Time,
            NullLogger.Instance);

        election.OnLeadershipBegan(3, harness.Grant());

        Assert.Equal(3, (await seen.Task.SoonAsync())?.Term);
        await election.CompleteAfterLeaving().SoonAsync();
    }

    /// <summary>Pauses the enumerating thread after the last runner, as a preemption would.</summary>
    private sealed class PausingRunners(IReadOnlyList<LeaderServiceRunner> runners, Task resume) : IReadOnlyList<LeaderServiceRunner>
    {
        public int Count => runners.Count;

        public LeaderServiceRunner this[int index] => runners[index];

        public IEnumerator<LeaderServiceRunner> GetEnumerator()
        {
            foreach (var runner in runners)
            {
                yield return runner;
            }

            resume.SoonAsync().GetAwaiter().GetResult();
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
