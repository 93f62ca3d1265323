namespace Failover;

/// <summary>
/// A custom promotion policy. Register it by name with <c>AddPromotionPolicy</c> on every member; an election uses it if its policy has
/// that name. The coordinator invokes the policy, or delegates the call to a candidate if the coordinator runs without the application.
/// </summary>
/// <remarks>
/// The policy is invoked again 5 s after <see cref="PromotionVerdict.Wait"/>. Any other verdict stands until the eligible candidates, their
/// order, the election's policy or the coordinator changes. The election has no leader while the policy is deciding. If it throws or
/// exceeds the policy timeout (5 s), that counts as <see cref="PromotionVerdict.RequireApproval"/>, with the failure as the reason.
/// Except under <see cref="RequestTimeoutAction.Promote"/>, concurrent first calls count each other as load, so that <c>Promote()</c>
/// spreads the work and survives a change of load. If such a call requires approval, the policy may be invoked once more with the actual
/// load before the request opens.
/// </remarks>
public interface IPromotionPolicy
{
    /// <summary>Decides how to fill a vacancy. Calls can overlap, so the policy must be thread-safe.</summary>
    /// <remarks>
    /// Each call starts on a dedicated thread. After an await it runs on the thread pool, and must not block. Give blocking I/O a timeout,
    /// because later calls for the same vacancy wait until a call that timed out releases its thread. All policies of a member share
    /// 256 threads.
    /// </remarks>
    /// <param name="context">The vacancy, the candidates, the evidence and the history.</param>
    /// <param name="cancellationToken">Cancelled when the policy timeout elapses.</param>
    ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken);
}
