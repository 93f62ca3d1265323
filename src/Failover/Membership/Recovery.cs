using System.Net;
using Failover.Configuration;
using Failover.Elections;
using Failover.Operations;
using Failover.Serialization;
using Failover.Shared;
using Failover.Storage;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>
/// Recovers from permanent quorum loss by making this member the only voter, with everything in its data directory, committed or not.
/// </summary>
/// <remarks>
/// Reading the log commits all its entries, so a copy is read. The marker file of a rejected recovery is renamed, so that a restart loop
/// cannot retry it.
/// </remarks>
internal sealed class Recovery(RecoveryStore store, SurvivorAddress address, PresenceProbe probe, TimeProvider timeProvider)
{
    /// <summary>
    /// Returns the first state of the recovered history, and the addresses of the voters that it leaves behind. It does not change the log,
    /// with which the member continues if the recovery is rejected.
    /// </summary>
    /// <exception cref="DataDirectoryException">Another voter is alive, or the address or the directory is unusable.</exception>
    public async Task<(FinalSnapshot State, string[] FormerVoters)> PrepareAsync(
        RecoveryRequest request, ConsensusSettings consensus, VoterConfiguration voters, CancellationToken cancellationToken)
    {
        var (self, generation) = (consensus.Self, voters.Generation);
        var (state, _, raftTerm) = await StoredState.ReadCopyAsync(consensus, generation, store.CopyPath, timeProvider, cancellationToken)
            .ConfigureAwait(false);
        var survivor = await address.FindAsync(voters, cancellationToken).ConfigureAwait(false);

        // The survivor may have taken over the address of a lost voter.
        KeyValuePair<string, EndPoint>[] others =
        [
            .. consensus.Members.Concat(FindProposed(state, generation))
                .Where(voter => voter.Key != self && EndPointText.Format(voter.Value) != survivor.Address),
        ];
        var alive = string.Join(", ", await probe.FindListeningAsync(others, cancellationToken).ConfigureAwait(false));
        if (alive.Length > 0 && !request.IsForced)
        {
            throw store.Reject(
                $"A process accepts connections at the address of {alive}, so a recovery could leave two clusters with two leaders. If a " +
                "majority of the voters can run, start them. Otherwise stop the others and run 'failover recover' again; add --force " +
                "only if something other than a voter, such as a proxy, accepts these connections.");
        }

        var now = timeProvider.GetUtcNow();
        var floor = ChooseFloor(request, state, now);
        var by = new OperatorNote("recovery", FindReason(request), $"recovery-{Guid.NewGuid():N}", "file");
        var next = new VoterList(state.Generation + 1, [survivor], by);
        var recovered = VoterRules.Recover(
            state,
            next,
            [.. consensus.Members.Keys.Order(StringComparer.Ordinal)],
            raftTerm,
            new LogEntry(self, now, []) { Origin = Guid.NewGuid().ToString("N") },
            floor,
            Describe(request, alive));
        return (
            new FinalSnapshot(next, recovered.Index, raftTerm, new EncodedState(recovered).ToSequence()),
            [.. others.Select(voter => EndPointText.Format(voter.Value))]);
    }

    /// <summary>The log may end with a membership change that the others have committed. Its voters may be serving.</summary>
    private static IEnumerable<KeyValuePair<string, EndPoint>> FindProposed(ClusterState state, long generation) =>
        state.Generation > generation
            ? MemberAddress.ParseValid(state.Voters!.Voters.Select(voter => KeyValuePair.Create(voter.Name, voter.Address)))
            : [];

    private static string FindReason(RecoveryRequest request) =>
        PlainText.OneLine(request.Reason) is { Length: > 0 and <= CommandLimits.Reason } text && PlainText.IsPlain(text)
            ? text
            : "no reason given";

    private long ChooseFloor(RecoveryRequest request, ClusterState state, DateTimeOffset now)
    {
        var aboveSuccessor = store.FindAbandonment()?.Successor.Floor + TermFloor.Gap ?? 0;
        var floor = TermFloor.Choose(state, now, Math.Max(request.MinimumTerm, aboveSuccessor));
        return floor <= TermFloor.Max
            ? floor
            : throw store.Reject(
                $"Terms would continue from {floor}, above the limit of {TermFloor.Max}. Check the system clock, which reads {now:u}.");
    }

    private string? Describe(RecoveryRequest request, string alive)
    {
        List<string> remarks = [];
        if (store.FindAbandonment() is { } abandoned)
        {
            remarks.Add($"replaces the recovery with terms from {abandoned.Successor.Floor}");
        }

        if (request.IsForced)
        {
            remarks.Add(alive.Length > 0 ? $"forced, although {alive} accepted connections" : "forced");
        }

        return remarks.Count > 0 ? string.Join("; ", remarks) : null;
    }
}
