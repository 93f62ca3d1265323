namespace Failover.Sessions;

/// <summary>Ends a session gracefully: waits until all leaderships are released, sends a goodbye message, and closes the channel.</summary>
internal sealed class SessionShutdown(
    CoordinatorChannel channel, ActingLeaderships leaderships, RenewalTracker lease, Action<SessionOutput> output)
{
    private Phase _phase;

    private enum Phase
    {
        None,
        Releasing,
        SentGoodbye,
        Done,
    }

    public bool HasBegun => _phase != Phase.None;

    public bool IsDone => _phase == Phase.Done;

    public void Begin()
    {
        if (!HasBegun)
        {
            _phase = Phase.Releasing;
        }
    }

    /// <summary>Takes the next step once the last leadership is released.</summary>
    public void Continue()
    {
        if (_phase != Phase.Releasing || !(leaderships.IsEmpty || leaderships.CanHandOverAll))
        {
            return;
        }

        if (channel.IsOpen)
        {
            _phase = Phase.SentGoodbye;
            leaderships.HandedOverAll();
            channel.Send(new SessionMessage.Goodbye { HandOverReason = leaderships.IsEmpty ? null : ActingLeaderships.MemberIsStopping });
        }
        else if (lease.Until is null)
        {
            Finish();
        }
    }

    /// <summary>Continues on a new channel. The session is still open, so an earlier goodbye message was lost.</summary>
    public void Resume()
    {
        if (_phase == Phase.SentGoodbye)
        {
            _phase = Phase.Releasing;
        }

        Continue();
    }

    public void Finish()
    {
        if (_phase != Phase.Done)
        {
            _phase = Phase.Done;
            channel.Close("the member is stopping");
            output(new SessionOutput.Stopped());
        }
    }
}
