using Failover.Operations;

namespace Failover.Administration;

/// <summary>The outcome of a move, or of one of its commands.</summary>
internal readonly record struct MoveResult(OperatorOutcome Outcome, string Message)
{
    public static readonly MoveResult Done = new(OperatorOutcome.Done, "");

    public bool IsDone => Outcome == OperatorOutcome.Done;
}
