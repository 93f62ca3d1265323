using Failover.Elections;

namespace Failover.Sessions;

/// <summary>Requests and ends this member's sessions, and gives each a higher incarnation than the one before.</summary>
internal sealed class SessionLifecycle(
    MemberSettings settings,
    CoordinatorChannel channel,
    RenewalTracker lease,
    RenewalSender renewals,
    ActingLeaderships leaderships,
    StalenessTracker staleness,
    SessionShutdown shutdown,
    Action<SessionOutput> output)
{
    /// <summary>The session that is open or being opened.</summary>
    public SessionId Id { get; private set; } = new(settings.Member, 1);

    /// <summary>The state that this member has applied. Only <see cref="AppliedStateHandler"/> sets it.</summary>
    public ClusterState State { get; set; } = ClusterState.Initial;

    /// <summary>Begins a handshake on a new channel or for a new session, neither of which has a confirmed renewal yet.</summary>
    public void BeginHandshake(TimeSpan now)
    {
        renewals.IsConfirmed = false;
        SendHello(now);
    }

    /// <summary>
    /// Requests the session from the coordinator, unless the services of an ended leadership are still running, or the state is too stale.
    /// </summary>
    public void SendHello(TimeSpan now)
    {
        channel.BeginHandshake(now);
        if (leaderships.IsFinishing)
        {
            // A new session would close the previous one immediately, and a successor could be promoted while the services still run.
            return;
        }

        if (staleness.IsExcessive)
        {
            // With a session, this member would count as up, and could be promoted again.
            return;
        }

        if (lease.Until is null && !State.IsOpen(Id))
        {
            Id = Id with { Incarnation = Math.Max(Id.Incarnation, State.LastIncarnationOf(settings.Member) + 1) };
        }

        channel.Send(settings.CreateHello(Id, State, renewals.Unfit));
    }

    /// <summary>Sends the handshake or the renewal that was withheld. The lease could expire before the channel times out.</summary>
    public void Resume(TimeSpan now)
    {
        if (channel.IsHandshaking)
        {
            SendHello(now);
        }
        else
        {
            renewals.Renew(now);
        }
    }

    /// <summary>Ends a session that the coordinator reports as outdated. The next one follows the coordinator's last incarnation.</summary>
    public void EndOutdated(SessionMessage.Outdated outdated, TimeSpan now)
    {
        Id = Id with { Incarnation = outdated.LastIncarnation };
        End("the coordinator closed the session", now);
    }

    /// <summary>Ends the session and all its leaderships. The next session has a new incarnation.</summary>
    public void End(string reason, TimeSpan now)
    {
        var wasLeading = leaderships.IsLeading;
        leaderships.EndAll(reason);
        lease.Reset();
        output(new SessionOutput.EndLease(Id, reason, wasLeading));
        Id = Id with { Incarnation = Id.Incarnation + 1 };
        if (shutdown.HasBegun)
        {
            shutdown.Finish();
        }
        else if (channel.IsHandshaking || channel.IsOpen)
        {
            BeginHandshake(now);
        }
    }
}
