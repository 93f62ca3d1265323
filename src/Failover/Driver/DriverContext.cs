using Failover.Coordination;
using Failover.Membership;
using Failover.Sessions;

namespace Failover.Driver;

/// <summary>The core and the state that all parts of the driver share. It needs no I/O, so it exists before the host starts.</summary>
internal sealed class DriverContext
{
    public DriverContext(DriverSettings settings, ClusterFeed feed, HostStart start, TimeProvider timeProvider)
    {
        (Settings, Feed, TimeProvider) = (settings, feed, timeProvider);
        Inbox = new Inbox(timeProvider);
        Channels = new ChannelTable(Inbox);
        Session = new MemberSession(settings.Session);
        Coordinator = new Coordinator(settings.Coordinator);
        Calls = new ApplicationCalls(settings, start, Inbox, Session, feed);
    }

    public DriverSettings Settings { get; }

    public ClusterFeed Feed { get; }

    /// <summary>The clock of the driver and the lease.</summary>
    public TimeProvider TimeProvider { get; }

    public Inbox Inbox { get; }

    /// <summary>For the loop thread only, like <see cref="Session"/> and <see cref="Coordinator"/>.</summary>
    public ChannelTable Channels { get; }

    public MemberSession Session { get; }

    public Coordinator Coordinator { get; }

    /// <summary>The application's interface to the driver.</summary>
    public ApplicationCalls Calls { get; }

    /// <summary>Whether this member is shutting down, in which case lost connections are expected. Thread-safe.</summary>
    public bool IsStopping
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    public TimeSpan Now => TimeProvider.GetElapsedTime(0);

    /// <summary>This member's name.</summary>
    public string Self => Settings.Session.Member;

    /// <summary>The voters according to the applied state.</summary>
    public IReadOnlyCollection<string> Voters => Feed.State.VotersOr(Settings.Coordinator.Members);
}
