namespace Failover.AspNetCore.Clients;

/// <summary>One leadership or vacancy of an election, as this member sees it. Requests are abandoned when <c>Replaced</c> fires.</summary>
internal sealed record LeaderView(long Term, LeaderInfo? Leader, CancellationTokenSource Replaced)
{
    /// <summary>Completed when a newer view exists.</summary>
    public TaskCompletionSource Superseded { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
