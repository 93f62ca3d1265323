using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Failover.IntegrationTests.HostFaults.FaultyApplication;

namespace Failover.IntegrationTests.HostFaults;

/// <summary>Ends the leadership in a cluster of three during one fault, and checks the outcome and the recovery.</summary>
internal sealed class HostFaultScenario : IAsyncDisposable
{
    private const int ServiceFailed = 1202;
    private const int BecameUnhealthy = 1300;
    private const int StayedUnhealthy = 1301;
    private const int PolicyFailed = 1512;

    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(3);

    /// <summary>How long the scenario observes that something does not happen.</summary>
    private static readonly TimeSpan Observation = TimeSpan.FromSeconds(1);

    private readonly HostFault _fault;
    private readonly Disruption _disruption;
    private readonly ServiceJournal _journal = new();
    private readonly ConcurrentQueue<FaultyApplication> _applications = [];
    private readonly TestCluster _cluster;

    public HostFaultScenario(HostFault fault, Disruption disruption)
    {
        _fault = fault;
        _disruption = disruption;
        _cluster = new TestCluster(3, Register, Configure);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IEnumerable<FaultyApplication> Running => _cluster.Running.Select(ApplicationOf);

    public async Task RunAsync()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForKeyAsync(Group, Key);
        await _cluster.WaitForCandidatesAsync(Election);
        var first = await WaitForServiceAsync(afterTerm: 0);
        var leader = _cluster.Running.First(member => member.Election(Election) == first.GetLeaderElection());
        foreach (var member in _cluster.Running.Where(member => IsAffected(member, leader)))
        {
            ApplicationOf(member).Fault.Begin();
        }

        var disruption = DisruptAsync(leader, first);
        await UntilAsync(() => _applications.Any(application => application.Fault.WasReached), "the call site was not reached");
        await CheckOutcomeAsync(first);

        EndFault();
        await disruption.SoonAsync();
        _cluster.Network.Heal();
        await _cluster.WaitForCandidatesAsync(Election);
        await WaitForServiceAsync(first.Term);
        Assert.All(_cluster.Running, member => Assert.Null(member.Operations().Failure));
        Assert.Empty(_journal.Overlaps);
    }

    public string Describe()
    {
        var warnings = _applications.SelectMany((each, index) => each.Logs.Warnings.TakeLast(8).Select(line => $"n{index + 1}: {line}"));
        return string.Join('\n', [$"{_fault} during {_disruption}", .. warnings]);
    }

    public async ValueTask DisposeAsync()
    {
        EndFault();
        await _cluster.DisposeAsync();
        foreach (var application in _applications)
        {
            application.Dispose();
        }
    }

    private static FaultyApplication ApplicationOf(TestMember member) => member.Host.Services.GetRequiredService<FaultyApplication>();

    private static PromotionRequest? FindRequest(TestMember member) => member.Operations().FindElection(Election)?.Request;

    private static Task PauseAsync(TimeSpan time) => Task.Delay(time, TimeProvider.System, Token);

    private static async Task HandOverAsync(TestMember caller, Leadership leadership)
    {
        ApplicationOf(caller).Telemetry.OwnCurrentFlow();
        while (!leadership.Token.IsCancellationRequested)
        {
            try
            {
                await caller.Election(Election).HandOverAsync(cancellationToken: Token);
            }
            catch (FailoverException)
            {
                // The fault may have left no candidate or no coordinator.
                await PauseAsync(TimeSpan.FromMilliseconds(100));
            }
        }
    }

    private void Register(IFailoverBuilder failover)
    {
        var application = new FaultyApplication(_fault, _journal);
        _applications.Enqueue(application);
        application.Register(failover);
    }

    private void Configure(FailoverOptions options)
    {
        options.WarmUp = false;

        // The margin is the time in which a busy machine must cancel the token.
        options.LeaseDuration = Lease;
        options.LeaseSafetyMargin = Lease / 3;
        if (_disruption == Disruption.Handover && _fault.Outcome != Outcome.MemberStalls)
        {
            // No lease is meant to expire.
            TolerantTimings.Apply(options);
        }

        options.PolicyTimeout = TimeSpan.FromSeconds(1);
        options.HealthCheckInterval = TimeSpan.FromMilliseconds(200);
        options.UnhealthyGracePeriod = _fault.Outcome == Outcome.Unhealthy ? TimeSpan.FromSeconds(1) : TimeSpan.FromMinutes(1);
        options.Quarantine.AfterServiceFailure = TimeSpan.FromSeconds(1);
    }

    /// <summary>All members have the fault, unless it stalls them. A stalled member cannot crash within this process.</summary>
    private bool IsAffected(TestMember member, TestMember leader) =>
        _fault.Outcome != Outcome.MemberStalls || (_disruption == Disruption.Crash ? member != leader : member == leader);

    private Task DisruptAsync(TestMember leader, Leadership leadership)
    {
        switch (_disruption)
        {
            case Disruption.Crash:
                _journal.OnCrash(leadership);
                return _cluster.CrashAsync(leader.Name);
            case Disruption.Handover when _fault.Outcome == Outcome.NeedsApproval:
                // Under a custom policy, an application hands over by stopping.
                return _cluster.StopAsync(leader.Name);
            case Disruption.Handover:
                return HandOverAsync(_cluster.Running.First(member => member != leader), leadership);
            default:
                _cluster.Network.BlackHole(leader.Name);
                return Task.CompletedTask;
        }
    }

    private async Task CheckOutcomeAsync(Leadership first)
    {
        switch (_fault.Outcome)
        {
            case Outcome.MemberStalls when _disruption == Disruption.LeaseExpiry:
                await WaitForServiceAsync(first.Term);
                break;
            case Outcome.MemberStalls:
                await PauseAsync(Lease + Observation);
                break;
            case Outcome.HandoverWaits when _disruption == Disruption.Handover:
                await PauseAsync(Observation);
                Assert.True(first.IsHeld, "The handover did not wait.");
                break;
            case Outcome.NoEffect or Outcome.HandoverWaits:
                await CheckNoEffectAsync(first);
                break;
            case Outcome.ServiceWaits:
                await _cluster.WaitForLeaderAsync(Election, first.Term);
                await PauseAsync(Observation);
                Assert.Null(_journal.Working);
                break;
            case Outcome.ServiceFails:
                await UntilAsync(() => Running.Count(each => each.Logs.Of(ServiceFailed).Any()) > 1, "no second member tried the service");
                break;
            case Outcome.NeedsApproval:
                await UntilAsync(() => Running.Any(each => each.Logs.Of(PolicyFailed).Any()), "the policy's failure was not logged");
                await UntilAsync(() => _cluster.Running.Any(member => FindRequest(member) is not null), "no promotion request opened");
                Assert.Null(_journal.Working);
                break;
            case Outcome.Unhealthy:
                await UntilAsync(() => Running.All(each => each.Logs.Of(StayedUnhealthy).Any()), "a member stayed healthy");
                await UntilAsync(() => _journal.Working is null, "an unhealthy member kept its leadership");
                break;
        }
    }

    private async Task CheckNoEffectAsync(Leadership first)
    {
        await UntilAsync(() => _journal.Working?.Term > first.Term, "no successor's service started");
        await _cluster.WaitForKeyAsync(Group, Key);

        // The result of a check has been evaluated when the next one has run.
        foreach (var application in Running)
        {
            var before = application.HealthChecks;
            await UntilAsync(() => application.HealthChecks > before + 2, "the health check no longer runs");
            Assert.Empty(application.Logs.Of(BecameUnhealthy));
            Assert.Empty(application.Logs.Of(ServiceFailed));
        }
    }

    /// <summary>Waits for a working service, and meanwhile approves any request that a policy's failure has opened.</summary>
    private async Task<Leadership> WaitForServiceAsync(long afterTerm)
    {
        Leadership? working = null;
        await Eventually.TrueAsync($"no service works after term {afterTerm}", async () =>
        {
            var member = _cluster.Running.First();
            if (FindRequest(member) is { } request)
            {
                var by = new OperatorNote("ann", null, Guid.NewGuid().ToString(), "test", "127.0.0.1");
                var approval = new OperatorCommand.Approve(Election, request.Number, request.Revision, Candidate: null, Force: false, by);
                await member.Operations().ExecuteAsync(approval, Token);
            }

            working = _journal.Working;
            return working?.Term > afterTerm;
        });
        return working!;
    }

    private Task UntilAsync(Func<bool> condition, string otherwise) => _cluster.WaitUntilAsync(condition, () => otherwise);

    private void EndFault()
    {
        foreach (var application in _applications)
        {
            application.Fault.End();
        }
    }
}
