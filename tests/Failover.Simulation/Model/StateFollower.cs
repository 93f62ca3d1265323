using Failover.Following;

namespace Failover.Simulation.Model;

/// <summary>How a member without a vote gets the state: it asks one of those that vote, and another when that one is gone or says nothing.</summary>
internal sealed class StateFollower(World world, MemberProcess process)
{
    private string? _origin;
    private long _index;
    private string? _coordinator;
    private long _question;
    private int _turn = process.Host.Place;

    private long Patience => process.Lease.Ticks / 10 / 2;

    private Host Followed
    {
        get
        {
            Host[] known = process.State.Voters is { } voters ? [.. world.AllHosts.Where(host => voters.Has(host.Member))] : [.. world.Hosts];
            return known[_turn % known.Length];
        }
    }

    /// <summary>Goes on from a state that the process has.</summary>
    public void Start(ClusterState state)
    {
        (_origin, _index) = (state.Origin, state.Index);
        Ask();
    }

    /// <summary>Follows nobody any more.</summary>
    public void Stop() => _question++;

    private void Ask()
    {
        var (question, voter) = (++_question, Followed);
        var query = new StateQuery(_origin, _index, 0);
        world.Agenda.After(Patience, () => GiveUp(question));
        world.Agenda.After(world.Network.Delay(process.Host.Place, voter.Place), () =>
        {
            if (!world.Network.Reaches(process.Host.Place, voter.Place) || !voter.IsOn)
            {
                return;
            }

            if (voter.Process is { IsListening: true } server)
            {
                server.Run(() => Answer(server, question, query));
            }
            else
            {
                Send(voter, question, () => GiveUp(question));
            }
        });
    }

    private void Answer(MemberProcess server, long question, StateQuery query)
    {
        if (question != _question)
        {
            return;
        }

        var news = server.Log.Recent.FindUpdate(query) with { Coordinator = server.Log.KnownCoordinator, IsJoined = !server.Log.HasVote };
        if (news.IsEmpty && !news.IsJoined && (news.Coordinator is null || news.Coordinator == _coordinator))
        {
            server.Log.WhenChanged(isAlive =>
            {
                if (isAlive)
                {
                    server.Run(() => Answer(server, question, query));
                }
                else
                {
                    Send(server.Host, question, () => GiveUp(question));
                }
            });
            return;
        }

        Send(server.Host, question, () => Take(news, question));
    }

    private void Send(Host from, long question, Action arrives) =>
        world.Agenda.After(world.Network.Delay(from.Place, process.Host.Place), () =>
        {
            if (world.Network.Reaches(from.Place, process.Host.Place))
            {
                process.Run(() =>
                {
                    if (question == _question)
                    {
                        arrives();
                    }
                });
            }
        });

    private void Take(StateUpdate news, long question)
    {
        if (news.Snapshot is { } snapshot)
        {
            world.Coverage.Mark("state followed: a snapshot");
            process.Log.Restore(snapshot.ToArray());
        }

        foreach (var entry in news.Entries)
        {
            world.Coverage.Mark("state followed: entries");
            process.Log.Apply(entry.Index, entry.RaftTerm, entry.Entry.ToArray());
        }

        if (!news.IsEmpty)
        {
            (_origin, _index) = (news.Origin, news.Index);
        }

        if (question != _question)
        {
            // It got a vote with that.
            return;
        }

        if (news.IsJoined)
        {
            // Two such members could follow each other.
            world.Agenda.After(Patience / 8, () => GiveUp(question));
            return;
        }

        if (news.Coordinator is { } coordinator && coordinator != _coordinator)
        {
            _coordinator = coordinator;
            process.Log.CoordinatorChanged(coordinator);
        }

        Ask();
    }

    private void GiveUp(long question)
    {
        if (question == _question && process.IsAlive)
        {
            world.Coverage.Mark("state followed elsewhere");
            _turn++;
            Ask();
        }
    }
}
