using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>A channel on which a member's session speaks to this coordinator.</summary>
internal sealed class Link(int channel, SessionState session)
{
    private readonly Queue<(long Number, TimeSpan ReceivedAt)> _confirmed = [];

    public int Channel { get; } = channel;

    /// <summary>The session as its member described it.</summary>
    public SessionState Session { get; } = session;

    public SessionId Id => Session.Id;

    /// <summary>The origin of the state that its member follows; null where it did not say.</summary>
    public string? Origin { get; init; }

    /// <summary>See <see cref="SessionMessage.Hello.ClusterAddress"/>.</summary>
    public string? ClusterAddress { get; init; }

    /// <summary>Whether its member can be asked what the application's own policy decides.</summary>
    public bool HasPolicies { get; init; }

    /// <summary>Whether the session is open in the log and was welcomed on this channel.</summary>
    public bool IsWelcome { get; set; }

    public bool IsLeaving { get; set; }

    /// <summary>Whether its member has said in which elections it is a candidate, and with which settings.</summary>
    public bool HasEnrolled { get; set; }

    /// <summary>
    /// Questions of its member about entries that this coordinator has not applied yet; at most <see cref="MemberLimits.Queries"/>.
    /// </summary>
    public List<SessionMessage.Query> Queries { get; } = [];

    /// <summary>When the newest renewal that the member knows to be confirmed had been received; null before the first (rule 8).</summary>
    public TimeSpan? ConfirmedBackAt { get; private set; }

    public void SentConfirmation(long number, TimeSpan receivedAt)
    {
        _confirmed.Enqueue((number, receivedAt));
        if (_confirmed.Count > MemberLimits.Confirmations)
        {
            // That it was received would say nothing by now.
            _confirmed.Dequeue();
        }
    }

    /// <summary>
    /// Whether the member is known to hear this coordinator (rule 8): what it says of confirmations is not older than that.
    /// </summary>
    public bool Hears(TimeSpan since) => ConfirmedBackAt >= since;

    /// <summary>
    /// Takes what a renewal says of the last confirmation received; true when the member is now known to hear this coordinator, and was not
    /// before.
    /// </summary>
    public bool NoteConfirmedBack(long lastConfirmed, TimeSpan since)
    {
        var before = Hears(since);
        while (_confirmed.TryPeek(out var sent) && sent.Number <= lastConfirmed)
        {
            ConfirmedBackAt = sent.ReceivedAt;
            _confirmed.Dequeue();
        }

        return !before && Hears(since);
    }
}
