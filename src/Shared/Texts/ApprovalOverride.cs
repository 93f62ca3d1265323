namespace Failover.Shared;

/// <summary>The commands with which one operator lowers the required approvals, and later restores the policy that held before.</summary>
/// <param name="Approvals">The approvals that the policy requires now.</param>
/// <param name="IsSetByOperator">Whether an operator set the policy, in which case <c>policy reset</c> would discard it.</param>
/// <param name="DoSettingsAgree">Whether all members configure the same policy. Otherwise <c>policy reset</c> keeps the values.</param>
internal sealed record ApprovalOverride(int Approvals, bool IsSetByOperator, bool DoSettingsAgree)
{
    /// <summary>What an operator must know before lowering the approvals, as a clause.</summary>
    public string Warning => $"override the {(Approvals > 2 ? "other operators" : "second operator")}, which is audited";

    /// <summary>Whether one operator cannot promote under the policy.</summary>
    public static bool IsNeeded(PromotionPolicy policy) => policy is { Name: not PromotionPolicy.AutomaticName, Approvals: > 1 };

    public static ApprovalOverride Of(ElectionStatus election) => new(
        election.Policy.Approvals,
        election.IsPolicySetByOperator,
        election is { ConfiguredPolicy: not null, ConfiguredOtherwise.Count: 0 });

    /// <summary>The command line that lowers the approvals of the elections that the arguments select.</summary>
    public static string Lower(string arguments) => SetApprovals(arguments, 1);

    /// <summary>The command lines that undo <see cref="Lower"/>, in order.</summary>
    public IEnumerable<string> Restore(string arguments)
    {
        if (IsSetByOperator || !DoSettingsAgree)
        {
            yield return SetApprovals(arguments, Approvals);
        }

        if (!IsSetByOperator)
        {
            yield return $"failover policy reset {arguments} --reason TEXT";
        }
    }

    private static string SetApprovals(string arguments, int approvals) =>
        $"failover policy set {arguments} --approvals {approvals} --reason TEXT";
}
