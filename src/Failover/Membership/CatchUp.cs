using System.Net;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Following;
using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>Fetches the state from a member that has a later voter set, and decides whether this voter may continue with it.</summary>
internal sealed class CatchUp(
    ClusterSettings settings,
    CurrentVoters current,
    Guid process,
    HistoryGuard history,
    ClusterStateMachine machine,
    EpochRegistry epochs,
    PeerRegistry peers,
    Func<EndPoint, CancellationToken, Task<IFrameChannel>> connect,
    TimeProvider timeProvider,
    ILogger logger)
{
    private bool _hasLoggedWait;

    /// <summary>Returns the state with which the peer's voter set continues, or null if this member must not take it.</summary>
    /// <exception cref="IOException">The peer could not be reached.</exception>
    /// <exception cref="InvalidDataException">Its response is malformed.</exception>
    /// <exception cref="OperationCanceledException">It did not respond in time, or the caller cancelled.</exception>
    public async Task<FinalSnapshot?> FetchAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var (peer, response) = await RequestAsync(address, cancellationToken).ConfigureAwait(false);

        // An empty member cannot recognize a removed voter's outdated state, which may list it as a voter of an abandoned history.
        if (machine.State.Index > 0 || !response.IsNonVoter)
        {
            return await JudgeAsync(peer, address, response, cancellationToken).ConfigureAwait(false);
        }

        // The log may not have been replayed yet. The next handshake triggers a retry.
        return history.IsLoading ? null : await FetchFromVotersAsync(peer, response, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Tries the voters that a non-voting member has named.</summary>
    private async Task<FinalSnapshot?> FetchFromVotersAsync(string referrer, StateUpdate referral, CancellationToken cancellationToken)
    {
        foreach (var (_, address) in MemberAddress.ParseValid(referral.Voters).Where(voter => voter.Key != settings.Self))
        {
            try
            {
                var (peer, response) = await RequestAsync(address, cancellationToken).ConfigureAwait(false);
                if (!response.IsNonVoter
                    && await JudgeAsync(peer, address, response, cancellationToken).ConfigureAwait(false) is { } snapshot)
                {
                    return snapshot;
                }
            }
            catch (Exception error) when (error is IOException or OperationCanceledException)
            {
                cancellationToken.ThrowIfCancellationRequested();
            }
        }

        if (!_hasLoggedWait)
        {
            _hasLoggedWait = true;
            logger.WaitsForVoter(referrer);
        }

        return null;
    }

    private async Task<FinalSnapshot?> JudgeAsync(string peer, EndPoint address, StateUpdate response, CancellationToken cancellationToken)
    {
        if (PeerState.Read(response, machine.State, settings.Self) is not { } state)
        {
            return null;
        }

        // The handshake accepts a state request from another history, so the state itself must be judged.
        switch (history.Judge(state.History, peer))
        {
            case HistoryVerdict.Compatible:
                return state.Snapshot;
            case HistoryVerdict.Undecided:
                return null;
            case HistoryVerdict.Unrelated when state.Missing is { } missing
                && await HasBootstrappedAsAsync(missing, cancellationToken).ConfigureAwait(false):
                if (IsAwaitedWithNewDirectory(missing) && !epochs.IsOutdated)
                {
                    logger.BootstrappedByMistake(peer);
                    return state.Snapshot with { IsOtherHistory = true };
                }

                // Adopting the state would delete this log, and an operator may have started this cluster on purpose.
                await DiskThreads.RunAsync(() => epochs.FailAsSecondCluster(peer)).ConfigureAwait(false);
                break;
            case HistoryVerdict.Unrelated:
                logger.UnrelatedHistory(peer, address);
                break;
        }

        // Only an operator can change this, so there is no point in fetching the state again soon.
        await Task.Delay(settings.Timing.Lease, timeProvider, cancellationToken).ConfigureAwait(false);
        return null;
    }

    private async Task<(string Peer, StateUpdate Response)> RequestAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var connection = new VoterConnection(
            await connect(address, cancellationToken).ConfigureAwait(false), settings.Timing.Lease, timeProvider)
        {
            Address = address,
            IsFreshJoinAddress = false,
        };
        await using var connectionDisposal = connection.ConfigureAwait(false);
        await connection.RequestAsync(new StateQuery(Origin: null, Index: 0, PatienceMs: 1), cancellationToken).ConfigureAwait(false);
        return (connection.Channel.Remote.Member, connection.Response);
    }

    /// <summary>
    /// Whether an operator has replaced the voter by itself, and it has not returned since. The mark of a replacement is permanent, but
    /// peers forget the voter's storage epoch with the replacement, and record one again when it returns.
    /// </summary>
    private bool IsAwaitedWithNewDirectory(Voter missing) => missing.RenewedIn > peers.LastGenerationWithOwnEpoch;

    /// <summary>
    /// Whether this member bootstrapped alone in the place of another cluster's voter. The name alone proves nothing: that voter must be
    /// recorded at the address of this process.
    /// </summary>
    private async Task<bool> HasBootstrappedAsAsync(Voter missing, CancellationToken cancellationToken)
    {
        // The generation excludes a recovered voter, even if its state had not been loaded when the response arrived.
        if (current.Value is not { Generation: VoterList.First, Members: { Count: 1 } voters }
            || !MemberAddress.TryParse(missing.Address, out var recorded, out _))
        {
            return false;
        }

        if (recorded.EndPoint.Equals(voters[settings.Self]))
        {
            return true;
        }

        try
        {
            var channel = await connect(recorded.EndPoint, cancellationToken).ConfigureAwait(false);
            await using var channelDisposal = channel.ConfigureAwait(false);
            return channel.Remote.Process == process;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
