namespace Failover.BrowserTests.Outcomes;

/// <summary>How a command's requests end. Those that leave the cluster unchanged come first, so that they share one preparation.</summary>
internal enum Ending
{
    /// <summary>The member rejects the request as invalid.</summary>
    RejectedAtOnce,

    /// <summary>The member performs a dry run, and no attempt gets a response.</summary>
    DryRunWithoutResponse,

    /// <summary>The member executes the command, the response is lost, and the retry reaches the member.</summary>
    LostThenSuccess,

    /// <summary>The member executes the command, the response is lost, and the retry finds no coordinator.</summary>
    LostThenUnavailable,

    /// <summary>The member executes the command, the response is lost, and the retry conflicts with what the first attempt did.</summary>
    LostThenConflict,

    /// <summary>The member executes the first batch, and the next one finds no coordinator. Only for bulk commands.</summary>
    LaterBatchFails,
}
