using Failover.Testing;

namespace Failover.IntegrationTests.Deployments;

/// <summary>Performs a deployment as the platform and the operator do in docs/operations/approving-promotions.md.</summary>
internal sealed class DeploymentScript(SlowApplication application)
{
    private static readonly string[] OldNames = ["a1", "b1", "c1"];
    private static readonly string[] NewNames = ["a2", "b2", "c2"];

    /// <summary>How long cold replicas may take to become eligible. No signal shows that one stays ineligible.</summary>
    private static readonly TimeSpan EligibilityTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Longer than a revision lasts, so that each new replica revises the open requests separately, as in production.</summary>
    private static readonly TimeSpan StartInterval = TimeSpan.FromMilliseconds(600);

    private int _earlierStarts;
    private int _approvals;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestCluster Cluster => application.Cluster;

    private ClusterStatus Status => application.Operations.Status;

    /// <summary>Starts the old replicas, replaces them, and returns the outcome.</summary>
    public async Task<string> RunAsync(Deployment deployment)
    {
        await StartOldReplicasAsync();
        var replicas = deployment is Deployment.Rolling or Deployment.StopFirst ? NewNames : OldNames;
        if (deployment == Deployment.Rolling)
        {
            ResetCounts();
            await RollAsync();
        }
        else
        {
            await StopAllAsync(deployment);
            ResetCounts();
            await StartColdAsync(replicas, isSimultaneous: deployment == Deployment.SimultaneousRestart);
        }

        if (application.NeedsApproval)
        {
            await ApproveAllAsync(replicas);
            await BalanceAsync();
        }

        await application.WaitForWorkAsync();
        await Task.WhenAll(replicas.Select(application.WarmUpAsync));
        if (!application.NeedsApproval && application.Elections > 1)
        {
            await BalanceAsync();
        }

        var shares = string.Join('/', replicas.Select(application.CountServices));
        return $"{shares}, starts {application.Starts - _earlierStarts}, approvals {_approvals}";
    }

    private static OperatorNote Note() => new("alice", "deployment", Guid.NewGuid().ToString("N"), "token");

    private void ResetCounts()
    {
        _earlierStarts = application.Starts;
        _approvals = 0;
    }

    /// <summary>Afterwards, the replica with the best position leads the single election, or the partitions are spread evenly.</summary>
    private async Task StartOldReplicasAsync()
    {
        await Cluster.StartAsync();
        foreach (var replica in OldNames.OrderByDescending(name => name == "b1"))
        {
            await application.StartAsync(replica);
            await application.WarmUpAsync(replica);
            await application.WaitForWorkAsync();
        }

        await BalanceAsync();
    }

    private async Task RollAsync()
    {
        foreach (var (old, replacement) in OldNames.Zip(NewNames))
        {
            await application.StartAsync(replacement);
            await application.WarmUpAsync(replacement);
            await StopAsync(old);
            await WaitBeforeNextStartAsync();
        }
    }

    private async Task StopAllAsync(Deployment deployment)
    {
        foreach (var replica in OldNames)
        {
            await StopAsync(replica, crashes: deployment == Deployment.CrashOfAll);
        }

        if (deployment is Deployment.FullRestart or Deployment.SimultaneousRestart)
        {
            await Cluster.StopAsync(SlowApplication.Voter);
            await Cluster.StartAsync();
        }
    }

    private async Task StopAsync(string replica, bool crashes = false)
    {
        await (crashes ? Cluster.CrashAsync(replica) : Cluster.StopAsync(replica));
        await Eventually.TrueAsync(() => !Status.Members.Any(member => member.Name == replica && member.Session is not null));
    }

    private async Task StartColdAsync(string[] replicas, bool isSimultaneous)
    {
        foreach (var replica in replicas)
        {
            await application.StartAsync(replica);
            await Eventually.TrueAsync(() => Status.Members.Any(member => member.Name == replicas[0] && member.Unfit is null));
            if (!isSimultaneous)
            {
                await WaitBeforeNextStartAsync();
            }
        }
    }

    private Task WaitBeforeNextStartAsync() =>
        application.NeedsApproval ? Task.Delay(StartInterval, TimeProvider.System, Token) : application.WaitForWorkAsync();

    /// <summary>Approves the proposed candidates, once every request lists all replicas.</summary>
    private async Task ApproveAllAsync(string[] replicas)
    {
        var started = TimeProvider.System.GetTimestamp();
        await Eventually.TrueAsync(() => application.RunsAllWork
            || Status.Members.All(member => member.Unfit is null)
            || TimeProvider.System.GetElapsedTime(started) > EligibilityTimeout);
        await Eventually.TrueAsync(() => Status.Elections.All(election => election.Leader is not null || ListsAll(election.Request)));
        await Eventually.TrueAsync("some work does not run", async () =>
        {
            var requests = Status.Elections.Select(election => election.Request).OfType<PromotionRequest>();
            var results = await Task.WhenAll(requests.Select(ApproveAsync));
            _approvals += results.Count(result => result.Done);
            return application.RunsAllWork;
        });

        bool ListsAll(PromotionRequest? request) => request is { Candidate: { } proposed }
            && replicas.Contains(proposed.Member)
            && replicas.All(replica => request.Evidence.Candidates.Any(candidate =>
                candidate.Member == replica && candidate is { Rank: not null } or { CanForce: true }));
    }

    private Task<OperatorResult> ApproveAsync(PromotionRequest request) => application.Operations.ExecuteAsync(
        new OperatorCommand.Approve(request.Election, request.Number, request.Revision, Candidate: null, Force: false, Note()), Token);

    private async Task BalanceAsync()
    {
        var report = await application.Operations.BalanceAsync(new BalanceRequest(Note()) { Approve = application.NeedsApproval }, Token);
        Assert.All(report.Moves, move => Assert.Equal(OperatorOutcome.Done, move.Outcome));
        _approvals += application.NeedsApproval ? report.Moves.Count : 0;
        await application.WaitForWorkAsync();
    }
}
