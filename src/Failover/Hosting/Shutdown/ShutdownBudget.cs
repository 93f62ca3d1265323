namespace Failover.Hosting;

/// <summary>This member's share of the host's shutdown timeout. Some time is reserved for hosted services that stop after it.</summary>
internal sealed class ShutdownBudget
{
    private const double ShareOfMember = 0.9;
    private const double ShareOfHandOver = 0.8;
    private const double ShareOfBackgroundWork = 0.9;

    /// <summary>Allows for the delay before a process is asked to stop, and between the host stopping and the process exiting.</summary>
    private static readonly TimeSpan StopMargin = TimeSpan.FromSeconds(5);

    /// <summary>The maximum value of <see cref="FailoverOptions.ShutdownHandOverTimeout"/>.</summary>
    private static readonly TimeSpan MaxHandOverTime = TimeSpan.FromHours(1);

    /// <summary>Divides up the host's shutdown timeout, which may be infinite.</summary>
    public ShutdownBudget(TimeSpan handOverTimeout, TimeSpan hostTimeout)
    {
        var isBounded = hostTimeout != Timeout.InfiniteTimeSpan;
        Host = hostTimeout;
        Total = isBounded ? hostTimeout * ShareOfMember : hostTimeout;
        HandOver = isBounded && hostTimeout * ShareOfHandOver < handOverTimeout ? hostTimeout * ShareOfHandOver : handOverTimeout;
    }

    /// <summary>The maximum time that a process with this host timeout, which may be infinite, takes to stop.</summary>
    public static TimeSpan MaxStopTime(TimeSpan hostTimeout) =>
        (hostTimeout == Timeout.InfiniteTimeSpan ? MaxHandOverTime : hostTimeout) + StopMargin;

    /// <summary>The host's shutdown timeout for all its services.</summary>
    public TimeSpan Host { get; }

    /// <summary>The time limit for this member's entire shutdown.</summary>
    public TimeSpan Total { get; }

    /// <summary>The time limit for leader services to stop. The remainder is for closing the session and delivering final events.</summary>
    public TimeSpan HandOver { get; }

    /// <summary>The time limit for work that a stopped service has left running. The remainder is for releasing its leadership.</summary>
    public TimeSpan BackgroundWork => HandOver * ShareOfBackgroundWork;
}
