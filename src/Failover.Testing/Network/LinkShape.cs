namespace Failover.Testing;

/// <summary>The latency and bandwidth of one direction between two members.</summary>
internal sealed class LinkShape
{
    private long _busyUntil;

    public TimeSpan Latency { get; set; }

    /// <summary>The bandwidth, or null for unlimited.</summary>
    public long? BytesPerSecond { get; set; }

    /// <summary>Returns the arrival timestamp of bytes that are sent now. All connections share the link's bandwidth.</summary>
    public long Schedule(int bytes, TimeProvider timeProvider)
    {
        var now = timeProvider.GetTimestamp();
        _busyUntil = Math.Max(_busyUntil, now)
            + (BytesPerSecond is { } rate ? (long)((double)bytes / rate * timeProvider.TimestampFrequency) : 0);
        return _busyUntil + (long)(Latency.TotalSeconds * timeProvider.TimestampFrequency);
    }
}
