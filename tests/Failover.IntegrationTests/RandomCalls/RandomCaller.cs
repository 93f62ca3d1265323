using Failover.Leases;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Makes one host's random calls, and tracks the keys that they should leave it with. Thread-safe.</summary>
internal sealed class RandomCaller(
    Plan plan,
    RandomHost host,
    IElectionGroups groups,
    ILeaderElectionFactory elections,
    CurrentLease currentLease,
    CallChecker calls,
    WorkChecker work,
    RoundChecker rounds)
{
    private const string Group = RandomHost.Group;

    /// <summary>Calls take effect in the order in which they begin, so each begins under this lock and waits outside it.</summary>
    private readonly Lock _lock = new();
    private readonly HashSet<string> _keys = [];

    public IReadOnlyList<string> GetWantedElections()
    {
        lock (_lock)
        {
            return [RandomHost.Single, .. _keys.Select(key => new ElectionKey(Group, key).Election)];
        }
    }

    /// <summary>Makes one call. A leader service passes its leadership and its token.</summary>
    public async Task CallAsync(Leadership? caller = null, CancellationToken lost = default)
    {
        if (plan.Choose(Feature.Join, Feature.ChangeHealth) is not { } kind)
        {
            return;
        }

        var key = caller?.Key is { } own && plan.OneIn(2) ? own.Key : plan.Pick(plan.Keys);
        using var cancellation = new CancellationTokenSource();
        Task call;
        lock (_lock)
        {
            call = kind <= Feature.SetKeys
                ? calls.RunAsync($"{host} {kind} {key}", () => ChangeKeysAsync(kind, key, caller, cancellation.Token), IsCancellation)
                : CallElectionAsync(kind, key, caller, IsRejectionOrCancellation, cancellation.Token);
        }

        // The token is cancelled only after the call has begun, so that the call's effect is certain.
        await using var registration = lost.Register(cancellation.Cancel);
        if (!call.IsCompleted && plan.Generates(Feature.CancelledCalls, oneIn: 3))
        {
            await plan.DelayAsync(30, CancellationToken.None);
            await cancellation.CancelAsync();
        }

        if (kind != Feature.WaitForLeadership)
        {
            await call;
        }

        bool IsCancellation(Exception error) =>
            error is OperationCanceledException && (cancellation.IsCancellationRequested || host.IsStopping);

        bool IsRejectionOrCancellation(Exception error) => error is FailoverException or LeadershipLostException || IsCancellation(error);
    }

    private async Task ChangeKeysAsync(Feature kind, string key, Leadership? caller, CancellationToken token)
    {
        switch (kind)
        {
            case Feature.Join:
                _keys.Add(key);
                await groups.JoinAsync(Group, key, token);
                break;
            case Feature.SetKeys:
                var oneIn = plan.Pick([2, 2, 20]);
                _keys.SymmetricExceptWith(plan.Keys.Where(other => other == key || plan.OneIn(oneIn)));
                await groups.SetAsync(Group, [.. _keys], token);
                break;
            default:
                _keys.Remove(key);
                var candidacy = groups.Find(Group, key);
                await (kind == Feature.DisposeCandidacy && candidacy is not null
                    ? candidacy.DisposeAsync().AsTask().WaitAsync(token)
                    : groups.LeaveAsync(Group, key, token));

                // A stopping host leaves nothing, and a service does not wait for itself.
                if (candidacy is not null && !host.IsStopping && caller?.Election != candidacy.Name)
                {
                    work.OnClosed(candidacy);
                }

                break;
        }
    }

    private Task CallElectionAsync(Feature kind, string key, Leadership? caller, Func<Exception, bool> mayThrow, CancellationToken token)
    {
        var election = groups.Find(Group, key) ?? elections.Get(RandomHost.Single);
        var description = $"{host} {kind} {election.Name}";
        switch (kind)
        {
            case Feature.Resign:
                return calls.RunAsync(description, () => ReleaseAsync(() => election.ResignAsync("randomized test", token)), mayThrow);
            case Feature.Confirm:
                return calls.RunAsync(description, () => election.ConfirmAsync(token), mayThrow);
            case Feature.HandOver:
                var target = plan.OneIn(2) ? null : plan.Pick(plan.Members);
                return calls.RunAsync(
                    description, () => ReleaseAsync(() => election.HandOverAsync(target, token)), mayThrow, AwaitsSuccessor);
            case Feature.WaitForLeadership:
                return calls.RunAsync(description, () => election.WaitForLeadershipAsync(token), mayThrow, AwaitsPromotion);
            default:
                host.IsHealthy = !plan.OneIn(4);
                return Task.CompletedTask;
        }

        async Task ReleaseAsync(Func<Task> release)
        {
            var lease = currentLease.Value;
            var leadership = election.Leadership;
            await release();

            // A call does not wait for a term whose lease or host has ended, or for the service that makes it.
            if (leadership is { IsHeld: false } && lease is { IsValid: true } && !host.IsStopping && caller?.Election != election.Name)
            {
                rounds.OnReleased(leadership);
            }
        }

        bool AwaitsSuccessor() => host.IsRunning && host.Operations.FindElection(election.Name) is { HandOver: not null, Leader: null };

        bool AwaitsPromotion() => !election.IsLeader && (election is not ICandidacy || groups.Find(Group, key) == election);
    }
}
