namespace Failover.Shared;

/// <summary>Why a leader released an election, as far as that is distinguished from any other release.</summary>
internal enum ReleaseReason
{
    /// <summary>Any other reason, or the leader did not release the election.</summary>
    Other,

    /// <summary>The leader's host was stopping.</summary>
    Shutdown,
}
