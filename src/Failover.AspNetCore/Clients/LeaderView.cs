namespace Failover.AspNetCore.Clients;

/// <summary>One leadership or vacancy of an election, as this member sees it.</summary>
/// <param name="Term">The election's term.</param>
/// <param name="Leader">The leader, or null during a vacancy.</param>
/// <param name="Replaced">Cancelled when the requests to this leader must be abandoned.</param>
internal sealed record LeaderView(long Term, LeaderInfo? Leader, CancellationTokenSource Replaced)
{
    /// <summary>Completed when a newer view exists.</summary>
    public TaskCompletionSource Superseded { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
