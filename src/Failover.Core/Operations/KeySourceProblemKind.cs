namespace Failover.Operations;

/// <summary>What is wrong with a member's key source.</summary>
public enum KeySourceProblemKind
{
    /// <summary>The latest read threw an exception or timed out. The member keeps the keys that it has, and joins no others.</summary>
    Failing,

    /// <summary>A list of several keys became empty at once, and no read has returned a key since.</summary>
    Emptied,
}
