namespace Failover.Transport;

/// <summary>The result of verifying a process's claim to be a member.</summary>
internal enum SenderCheckResult
{
    /// <summary>No process has responded at the member's configured address yet.</summary>
    Unknown,

    /// <summary>The same process responds at the member's configured address.</summary>
    Verified,

    /// <summary>A different process responds there, so two processes use the same name.</summary>
    Duplicate,
}
