using System.Diagnostics.CodeAnalysis;
using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Membership;
using Failover.Raft;
using Failover.Sessions;
using Failover.Storage;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>The core and the state that all parts of the driver share. It needs no I/O, so it exists before the host starts.</summary>
internal sealed class DriverContext
{
    private readonly ILogger _logger;

    public DriverContext(DriverSettings settings, ClusterFeed feed, HostStart start, TimeProvider timeProvider, ILogger logger)
    {
        _logger = logger;
        (Settings, Feed, TimeProvider) = (settings, feed, timeProvider);
        Calls = new ApplicationCalls(this, settings, feed, start);
        Candidacies = new CandidacyCalls(this);
        Changes = new ChangeLog(timeProvider);
        Reset();
    }

    public DriverSettings Settings { get; }

    public ClusterFeed Feed { get; }

    /// <summary>The clock of the driver and the lease.</summary>
    public TimeProvider TimeProvider { get; }

    public Inbox Inbox { get; private set; }

    /// <summary>For the loop thread only, like <see cref="Session"/> and <see cref="Coordinator"/>.</summary>
    public ChannelTable Channels { get; private set; }

    public MemberSession Session { get; private set; }

    public Coordinator Coordinator { get; private set; }

    /// <summary>The application's interface to the driver.</summary>
    public ApplicationCalls Calls { get; }

    /// <summary>The application's joins and leaves.</summary>
    public CandidacyCalls Candidacies { get; }

    /// <summary>The changes of elections that are waiting to be logged.</summary>
    public ChangeLog Changes { get; }

    /// <summary>Whether this member is shutting down, in which case lost connections are expected. Thread-safe.</summary>
    public bool IsStopping
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Whether this member's staleness is at least <see cref="Staleness.Lasting"/>. Thread-safe.</summary>
    public bool IsStale
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>This member's log, or null until the driver has started. Thread-safe.</summary>
    public IReplicatedLog? Log
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>The disk of this member's log, or null if it has none. Thread-safe.</summary>
    public DiskWatch? Disk
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    public TimeSpan Now => TimeProvider.GetElapsedTime(0);

    /// <summary>This member's name.</summary>
    public string Self => Settings.Session.Member;

    /// <summary>The voters according to the applied state.</summary>
    public IReadOnlyCollection<string> Voters => Feed.State.VotersOr(Settings.Coordinator.Members);

    /// <summary>The level for coordinator events, which are of no interest if this member is the only voter.</summary>
    public LogLevel CoordinatorLogLevel => Voters.Count == 1 && Voters.Contains(Self) ? LogLevel.Debug : LogLevel.Information;

    /// <summary>Returns to the state before the start, so that a failed start can be retried. No loop may be running.</summary>
    [MemberNotNull(nameof(Inbox), nameof(Channels), nameof(Session), nameof(Coordinator))]
    public void Reset()
    {
        Calls.Reset();
        IsStopping = false;
        IsStale = false;
        Log = null;
        Feed.Failure = null;
        Inbox = new Inbox(TimeProvider);
        Channels = new ChannelTable(Inbox, _logger);
        Session = new MemberSession(Settings.Session);
        Coordinator = new Coordinator(Settings.Coordinator);
    }
}
