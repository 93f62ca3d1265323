using System.Net;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Following;
using Failover.Serialization;
using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>Fetches the state from a member that has a later voter set, and decides whether this voter may continue with it.</summary>
/// <param name="settings">The cluster as this member sees it.</param>
/// <param name="process">The id of this process.</param>
/// <param name="history">The history of this process.</param>
/// <param name="machine">Holds this member's own state.</param>
/// <param name="connect">Opens a state channel to whichever member is at an address.</param>
/// <param name="timeProvider">Measures the timeouts.</param>
/// <param name="logger">Takes event ids 4030 and 4031.</param>
internal sealed class CatchUp(
    ClusterSettings settings,
    Guid process,
    HistoryGuard history,
    ClusterStateMachine machine,
    Func<EndPoint, CancellationToken, Task<IFrameChannel>> connect,
    TimeProvider timeProvider,
    ILogger logger)
{
    /// <summary>Returns the state with which the peer's voter set continues, or null if this member must not take it.</summary>
    /// <exception cref="IOException">The peer could not be reached.</exception>
    /// <exception cref="InvalidDataException">Its response is malformed.</exception>
    /// <exception cref="OperationCanceledException">It did not respond in time, or the caller cancelled.</exception>
    public async Task<FinalSnapshot?> FetchAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var (peer, news) = await RequestAsync(address, cancellationToken).ConfigureAwait(false);
        if (news.Snapshot is not { } snapshot || CoreCodec.DecodeState(snapshot.Span) is not { Voters: { } voters } state)
        {
            return null;
        }

        // Judged again here, because a member of f416d8c states no history in its handshake.
        var taken = new FinalSnapshot(voters, new LogPosition(news.Index, news.RaftTerm), snapshot);
        switch (history.Judge(ClusterHistory.Of(state.Origin), peer))
        {
            case HistoryVerdict.Compatible:
                return taken;
            case HistoryVerdict.Undecided:
                return null;
            case HistoryVerdict.Unrelated when await IsOwnReplacementAsync(state, voters, cancellationToken).ConfigureAwait(false):
                logger.BootstrappedByMistake(peer);
                return taken with { IsOtherHistory = true };
            case HistoryVerdict.Unrelated:
                logger.UnrelatedHistory(peer, address);
                break;
        }

        // Only an operator can change this, so there is no point in fetching the state again soon.
        await Task.Delay(settings.Timing.Lease, timeProvider, cancellationToken).ConfigureAwait(false);
        return null;
    }

    private async Task<(string Peer, StateUpdate News)> RequestAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var connection = new VoterConnection(await connect(address, cancellationToken).ConfigureAwait(false), settings.Timing.Lease, timeProvider)
        {
            Address = address,
            IsFreshJoinAddress = false,
        };
        await using var connectionDisposal = connection.ConfigureAwait(false);
        await connection.RequestAsync(new StateQuery(Origin: null, Index: 0, PatienceMs: 1), cancellationToken).ConfigureAwait(false);
        return (connection.Channel.Remote.Member, connection.News);
    }

    /// <summary>
    /// Whether this member bootstrapped alone on an empty disk, while the other cluster waits for exactly that disk. The name alone proves
    /// nothing: the voter must have been replaced, have no session, and be recorded at the address of this process.
    /// </summary>
    private async Task<bool> IsOwnReplacementAsync(ClusterState state, VoterList voters, CancellationToken cancellationToken)
    {
        if (machine.State.Voters is not null
            || settings.Members.Count > 1
            || state.SessionOf(settings.Self) is not null
            || voters.Voters.FirstOrDefault(voter => voter.Name == settings.Self) is not { RenewedIn: > 0 } replaced
            || !MemberAddress.TryParse(replaced.Address, out var recorded, out _))
        {
            return false;
        }

        if (recorded.EndPoint.Equals(settings.Members[settings.Self]))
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
