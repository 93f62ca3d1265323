using System.Threading.Channels;
using Failover.Configuration;
using Failover.Following;
using Failover.Serialization;
using Failover.Shared;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>Sends committed entries to non-voting members as soon as they are applied locally.</summary>
internal sealed class StateServer(
    RecentEntries recent, ClusterFeed feed, CurrentVoters voters, HistoryGuard history, TimeProvider timeProvider, ILogger logger)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(1);

    /// <summary>Runs a coordinator's check, and describes each probe that fails.</summary>
    public required Func<ReachabilityCheck, Task<IReadOnlyList<string>>> FindUnreachable { get; init; }

    /// <summary>Serves incoming channels until the port closes.</summary>
    public async Task RunAsync(ChannelReader<IFrameChannel> channels)
    {
        await foreach (var channel in channels.ReadAllAsync().ConfigureAwait(false))
        {
            ServeAsync(channel).Discard(logger);
        }
    }

    private async Task ServeAsync(IFrameChannel channel)
    {
        // Leave the accepting thread.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        IEnumerator<ReadOnlyMemory<byte>>? response = null;
        StateUpdate? sent = null;
        try
        {
            await foreach (var frame in channel.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
            {
                if (frame.Length > StateFrames.NextChunk.Length)
                {
                    var query = CoreCodec.DecodeQuery(frame.Span);
                    sent = query.Check is { } check && IsVoter(channel)
                        ? new StateUpdate { FailedProbes = await FindUnreachable(check).ConfigureAwait(false) }
                        : await WaitForUpdateAsync(query, sent).ConfigureAwait(false);
                    response?.Dispose();
                    response = StateFrames.Encode(sent).GetEnumerator();
                }

                if (response is null || !response.MoveNext() || !channel.TrySend(response.Current))
                {
                    break;
                }
            }
        }
        catch (InvalidDataException)
        {
            // After a malformed request the peer has to reconnect.
        }
        finally
        {
            response?.Dispose();
            await channel.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Only a peer that had to present a voter's certificate may direct this member to connect somewhere.</summary>
    private bool IsVoter(IFrameChannel channel) => channel.VoterSetHash != 0 && voters.Value.Members.ContainsKey(channel.Remote.Member);

    /// <summary>Returns what the peer does not have yet. After the query's timeout it returns an empty response as a heartbeat.</summary>
    private async Task<StateUpdate> WaitForUpdateAsync(StateQuery query, StateUpdate? sent)
    {
        var started = timeProvider.GetTimestamp();
        var maxWait = TimeSpan.FromMilliseconds(Math.Clamp(query.PatienceMs, 1, MaxWait.TotalMilliseconds));
        while (true)
        {
            // Taken first, so that no change is missed.
            var change = feed.NextChange;
            var outage = feed.Outage;
            var update = recent.FindUpdate(query);
            var current = voters.Value;
            update = update with
            {
                Coordinator = feed.Coordinator,
                Outage = outage?.Text,
                UnreachableVoters = outage?.UnreachableVoters,
                MissingLinks = feed.FindMissingLinks() is { Count: > 0 } links ? links : null,
                Voters = current.Members.Keys.ToDictionary(name => name, current.AddressOf, StringComparer.Ordinal),
                FormerVoters = current.FormerHosts is { Count: > 0 } former ? former : null,
                IsNonVoter = !current.HasVote || history.Abandonment is not null,
            };
            var left = maxWait - timeProvider.GetElapsedTime(started);
            if (!update.IsEmpty || sent is null
                || (update.Coordinator, update.Outage, update.IsNonVoter) != (sent.Coordinator, sent.Outage, sent.IsNonVoter)
                || left <= TimeSpan.Zero)
            {
                return update;
            }

            await change.WaitAsync(left, timeProvider).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
