namespace Failover.IntegrationTests.Promises;

/// <summary>What one replica's key source does instead of returning the current keys.</summary>
internal enum SourceFault
{
    Throws,

    /// <summary>It waits until the read is cancelled.</summary>
    TimesOut,

    /// <summary>It ignores the cancellation, and returns an old list when the fault ends.</summary>
    Hangs,

    ReturnsNothing,

    /// <summary>It keeps returning the list from when the fault began, so the replicas' lists differ.</summary>
    IsStale,
}
