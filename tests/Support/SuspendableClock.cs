using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.TestSupport;

/// <summary>A real clock that can skip ahead, as a member's clock does when its machine resumes from a suspension.</summary>
internal sealed class SuspendableClock : TimeProvider
{
    private long _skipped;

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);

    /// <summary>Makes this the clock of a member. The application's other services keep theirs.</summary>
    public void Register(IServiceCollection services) => services.AddKeyedSingleton<TimeProvider>(FailoverClock.Key, this);

    public void Suspend(TimeSpan duration) => Interlocked.Add(ref _skipped, (long)(duration.TotalSeconds * TimestampFrequency));
}
