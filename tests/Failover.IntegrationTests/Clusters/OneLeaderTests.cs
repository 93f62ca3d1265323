using System.Diagnostics;
using Failover.Leaderships;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Failover.IntegrationTests.Clusters;

/// <summary>The invariant "one leader" when hosts disagree about addresses, timings or whether a service has stopped.</summary>
public sealed class OneLeaderTests
{
    private const string Election = "seat";

    /// <summary>
    /// A DNS record changed too early or is cached, so the next coordinator finds no listener at the address of a live leader. Five members
    /// are used because a coordinator needs a majority without that leader.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_leader_whose_address_points_elsewhere_is_not_replaced_before_its_lease_expires(bool forAllMembers)
    {
        var (work, addresses) = (new WorkIntervals(), new FakeDns());
        TestCluster? cluster = null;
        cluster = new TestCluster(
            5,
            failover =>
            {
                addresses.Serve(failover.Services, () => cluster!.Network);
                failover.Services.AddSingleton(work);
                failover.AddElection(Election).AddLeaderService<WorkRecorder>(Election);
            },
            options =>
            {
                options.TrustNetwork = true;
                foreach (var member in options.Members.Keys.ToArray())
                {
                    options.Members[member] = FakeDns.AddressOf(member);
                }
            });
        await using (cluster)
        {
            await cluster.StartAsync();
            await cluster.WaitForCandidatesAsync(Election);
            await cluster.AllKnowCoordinatorAsync(_ => true);
            var coordinator = cluster["n1"].Coordinator!;
            var leader = await cluster.WaitForLeaderAsync(Election);
            if (leader.Name == coordinator)
            {
                await leader.Election(Election).HandOverAsync(cancellationToken: TestContext.Current.CancellationToken);
                leader = await cluster.WaitForLeaderAsync(Election, leader.Election(Election).Current.Term - 1);
            }

            var held = leader.Election(Election).Leadership!;
            await cluster.WaitUntilAsync(() => work.HaveBegunIn(held.Term), () => "the leader's service does not run");

            // Members that lead nothing become the coordinator in name order.
            var others = cluster.Names.Where(name => name != coordinator && name != leader.Name).ToArray();
            foreach (var other in forAllMembers ? others : others[..1])
            {
                addresses.Move(leader.Name, asSeenBy: other);
            }

            await cluster.CrashAsync(coordinator);
            await cluster.AllKnowCoordinatorAsync(name => name != coordinator, leader.Name);

            // Wait until the leadership ends, so that all its work is recorded, or until a coordinator that can reach it (such as itself)
            // is elected.
            await cluster.WaitUntilAsync(
                () => !held.IsHeld || (leader.Coordinator is { } next && next != coordinator),
                () => $"{leader.Name} leads on and knows no coordinator");
            if (held.IsHeld)
            {
                await cluster.StopAsync(leader.Name);
            }

            await work.WaitForWorkAfterAsync(held.Term);
        }

        work.AssertOneLeader();
    }

    /// <summary>A rolling restart raises the lease duration. The first member with the new duration leads and is partitioned.</summary>
    [Fact]
    public async Task A_leader_with_a_longer_lease_than_its_coordinator_is_waited_for()
    {
        var work = new WorkIntervals();
        await using (var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(work);
                failover.AddElection(Election).AddLeaderService<WorkRecorder>(Election);
            },
            options => options.LeaseDuration = TimeSpan.FromSeconds(options.Member == "n3" ? 10 : 4)))
        {
            await cluster.StartAsync();
            await cluster.WaitForCandidatesAsync(Election);
            if ((await cluster.WaitForLeaderAsync(Election)).Name is var first and not "n3")
            {
                await cluster[first].Election(Election).HandOverAsync("n3", TestContext.Current.CancellationToken);
            }

            await cluster.WaitUntilAsync(() => cluster["n3"].Election(Election).IsLeader, () => "n3 does not lead");
            var term = cluster["n3"].Election(Election).Leadership!.Term;
            await cluster.WaitUntilAsync(() => work.HaveBegunIn(term), () => "the leader's service does not run");
            cluster.Network.BlackHole("n3");
            await work.WaitForWorkAfterAsync(term);
        }

        work.AssertOneLeader();
    }

    [Fact]
    public async Task A_process_that_must_not_outlive_its_leadership_has_ended_before_another_member_leads_by_force()
    {
        var (stuck, terminations) = (new Stuck.Runs(), new Terminations());
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(stuck);
                failover.Services.Replace(ServiceDescriptor.Singleton<IProcessTerminator>(terminations));
                failover.AddElection(Election).AddLeaderService<Stuck>(Election);
            },
            options =>
            {
                TolerantTimings.Apply(options);
                options.LeaseSafetyMargin = TimeSpan.FromSeconds(4); // The time in which the process must end.
                options.Elections[Election] = new ElectionOptions { StuckServiceAction = StuckServiceAction.TerminateProcess };
            });
        try
        {
            await cluster.StartAsync();
            await cluster.WaitForCandidatesAsync(Election);
            var leader = await cluster.WaitForLeaderAsync(Election);
            var term = leader.Election(Election).Leadership!.Term;

            // A handover that arrives before the service has started prevents its start, so nothing would be stuck.
            await cluster.WaitUntilAsync(() => stuck.BeganAt(term) is not null, () => "the leader's service does not run");
            var target = cluster.Names.First(name => name != leader.Name && name != leader.Coordinator);
            var by = new OperatorNote("ann", "it hangs", "key-1", "test");
            await leader.Operations()
                .ExecuteAsync(new OperatorCommand.PromoteMember(Election, term, target, Force: true, by), TestContext.Current.CancellationToken);

            await cluster.WaitForLeaderAsync(Election, term);
            await cluster.WaitUntilAsync(() => stuck.BeganAt(term + 1) is not null, () => "the next leader's service does not run");
            Assert.NotNull(terminations.At);
            Assert.True(terminations.At < stuck.BeganAt(term + 1), "The next leader acted before the old process had ended.");
        }
        finally
        {
            stuck.End.TrySetResult();
        }
    }

    /// <summary>Ignores its cancellation token.</summary>
    private sealed class Stuck(Stuck.Runs runs) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            runs.Note(leadership.Term);
            return runs.End.Task;
        }

        public sealed class Runs
        {
            private readonly System.Collections.Concurrent.ConcurrentDictionary<long, long> _began = new();

            public TaskCompletionSource End { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

            public void Note(long term) => _began.TryAdd(term, Stopwatch.GetTimestamp());

            public long? BeganAt(long term) => _began.TryGetValue(term, out var at) ? at : null;
        }
    }

    /// <summary>Records when a process would have been terminated.</summary>
    private sealed class Terminations : IProcessTerminator
    {
        private long _at;

        public long? At => Volatile.Read(ref _at) is not 0 and var at ? at : null;

        public void Terminate(string message, TimeSpan flushTimeout) => Interlocked.CompareExchange(ref _at, Stopwatch.GetTimestamp(), 0);
    }
}
