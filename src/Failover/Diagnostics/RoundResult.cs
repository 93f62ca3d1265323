namespace Failover.Diagnostics;

/// <summary>The result of one attempt of a round.</summary>
internal enum RoundResult
{
    /// <summary>It returned, and nothing had asked it to stop.</summary>
    Completed,

    /// <summary>It threw, or its term missed the progress timeout.</summary>
    Failed,

    /// <summary>Any other stop ended it, whether it returned or threw.</summary>
    Stopped,
}
