using System.Runtime.CompilerServices;
using Failover.Configuration;
using Failover.Leases;

namespace Failover.Membership;

/// <summary>Lists the members that have an open session, for application code. Thread-safe.</summary>
internal sealed class LiveMembers(ClusterFeed feed, CurrentVoters current, CurrentLease lease)
{
    public IReadOnlyList<LiveMember> Current
    {
        get
        {
            if (!lease.HasBeenGranted)
            {
                // A starting member replays its log, which would list members that left long ago.
                return [];
            }

            var state = feed.State;
            var voters = state.VotersOr([.. current.Value.Members.Keys]);
            return
            [
                .. from member in state.Members.Values
                   let session = member.Session
                   where session is not null
                   select new LiveMember(member.Name, session.Id.Incarnation, session.Address, session.Labels)
                   {
                       IsVoter = voters.Contains(member.Name),
                       IsAvailable = member.Drained is null && session is { Unfit: null, Deposed: null },
                   },
            ];
        }
    }

    /// <summary>Streams the current list and each later one, until <paramref name="ended"/> completes.</summary>
    public async IAsyncEnumerable<IReadOnlyList<LiveMember>> WatchAsync(
        Task ended, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        IReadOnlyList<LiveMember>? last = null;
        do
        {
            var changed = feed.NextChange;
            var members = Current;
            if (last is null || !last.SequenceEqual(members))
            {
                last = members;
                yield return members;
            }

            await Task.WhenAny(changed, ended).WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        while (!ended.IsCompleted);
    }
}
