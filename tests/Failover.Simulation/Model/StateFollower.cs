using Failover.Following;

namespace Failover.Simulation.Model;

/// <summary>
/// The model of <c>NonVoterLog</c>: requests the state from one voter, and from another if that one fails or does not respond.
/// </summary>
internal sealed class StateFollower(World world, MemberProcess process)
{
    private string? _origin;
    private long _index;
    private string? _coordinator;
    private long _request;
    private int _turn = process.Host.Id;

    private long Timeout => process.Lease.Ticks / 10 / 2;

    private Host Followed
    {
        get
        {
            Host[] known = process.State.Voters is { } voters
                ? [.. world.AllHosts.Where(host => voters.Has(host.Member))]
                : [.. world.Hosts];

            // The product tries the voters in parallel, so a starved one loses the race.
            var inTurn = known.Skip(_turn % known.Length).Concat(known);
            return inTurn.FirstOrDefault(host => host.Process is not { Pool.IsStarved: true }, known[_turn % known.Length]);
        }
    }

    /// <summary>Continues from the state that the process already has.</summary>
    public void Start(ClusterState state)
    {
        (_origin, _index) = (state.Origin, state.Index);
        Request();
    }

    /// <summary>Stops following.</summary>
    public void Stop() => _request++;

    private void Request()
    {
        var (request, voter) = (++_request, Followed);
        var query = new StateQuery(_origin, _index, 0);
        world.Scheduler.After(Timeout, () => TryNextVoter(request));
        world.Scheduler.After(world.Network.Delay(process.Host.Id, voter.Id), () =>
        {
            if (!world.Network.Reaches(process.Host.Id, voter.Id) || !voter.IsOn)
            {
                return;
            }

            if (voter.Process is { IsListening: true } server)
            {
                server.Run(() => Respond(server, request, query));
            }
            else
            {
                Send(voter, request, () => TryNextVoter(request));
            }
        });
    }

    private void Respond(MemberProcess server, long request, StateQuery query)
    {
        if (request != _request || server.Pool.IsStarved)
        {
            return;
        }

        var update = server.Log.Recent.FindUpdate(query) with
        {
            Coordinator = server.Log.KnownCoordinator,
            IsNonVoter = !server.Log.HasVote,
        };
        if (update.IsEmpty && !update.IsNonVoter && (update.Coordinator is null || update.Coordinator == _coordinator))
        {
            server.Log.WhenChanged(isAlive =>
            {
                if (isAlive)
                {
                    server.Run(() => Respond(server, request, query));
                }
                else
                {
                    Send(server.Host, request, () => TryNextVoter(request));
                }
            });
            return;
        }

        Send(server.Host, request, () => Apply(update, request));
    }

    private void Send(Host from, long request, Action onArrival) =>
        world.Scheduler.After(world.Network.Delay(from.Id, process.Host.Id), () =>
        {
            if (world.Network.Reaches(from.Id, process.Host.Id))
            {
                process.Run(() =>
                {
                    if (request == _request)
                    {
                        onArrival();
                    }
                });
            }
        });

    private void Apply(StateUpdate update, long request)
    {
        if (update.Snapshot is { } snapshot)
        {
            world.Coverage.Mark("state followed: a snapshot");
            process.Log.Restore(snapshot.ToArray());
        }

        foreach (var entry in update.Entries)
        {
            world.Coverage.Mark("state followed: entries");
            process.Log.Apply(entry.Index, entry.RaftTerm, entry.Entry.ToArray());
        }

        if (!update.IsEmpty)
        {
            (_origin, _index) = (update.Origin, update.Index);
        }

        if (request != _request)
        {
            // The update made this member a voter.
            return;
        }

        if (update.IsNonVoter)
        {
            // Otherwise two non-voting members could follow each other.
            world.Scheduler.After(Timeout / 8, () => TryNextVoter(request));
            return;
        }

        if (update.Coordinator is { } coordinator && coordinator != _coordinator)
        {
            _coordinator = coordinator;
            process.Log.CoordinatorChanged(coordinator);
        }

        Request();
    }

    private void TryNextVoter(long request)
    {
        if (request == _request && process.IsAlive)
        {
            world.Coverage.Mark("state followed elsewhere");
            _turn++;
            Request();
        }
    }
}
