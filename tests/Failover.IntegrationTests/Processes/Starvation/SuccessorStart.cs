namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>When a successor's leader service started in the shared election.</summary>
internal enum SuccessorStart
{
    /// <summary>The election stayed in its term.</summary>
    NotNeeded,

    /// <summary>Within a lease of the crash, the handover or the approval.</summary>
    AsUsual,

    /// <summary>During the starvation, but only after a lease had expired.</summary>
    AfterExpiry,

    AfterStarvation,
}
