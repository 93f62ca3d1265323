using System.Globalization;
using Failover.Audit;

namespace Failover.Shared;

/// <summary>
/// Writes and recognizes the stored texts of planned maintenance, for which the log has no typed field. Members of different releases read
/// them, so they must not change.
/// </summary>
internal static class PlanTexts
{
    /// <summary>Begins the detail of a rejected command that holds an approval. Every release authorizes such a command by it.</summary>
    public const string ApprovalPrefix = "awaiting further approval: ";

    private const string CompletionPrefix = $"{ApprovalPrefix}none, because the balance is complete; it used the plans ";
    private const string DrainedBy = " is drained by ";

    /// <summary>Whether a note gives or ends an approval, rather than recording a rejection.</summary>
    public static bool IsDecision(string? note) => note?.StartsWith(ApprovalPrefix, StringComparison.Ordinal) == true;

    public static bool IsApproval(AuditRecord record) => record.Refused && IsDecision(record.Detail) && !IsCompletion(record);

    public static bool IsCompletion(AuditRecord record) =>
        record.Refused && record.Detail?.StartsWith(CompletionPrefix, StringComparison.Ordinal) == true;

    /// <summary>The note that holds an approval, without its mark.</summary>
    public static string Approval(int approvalsNeeded, int handovers, string successors) =>
        $"{ApprovalPrefix}{approvalsNeeded} operators must approve {CountText.Of(handovers, "handover")} to {successors}";

    /// <summary>The number of operators that the record of an <see cref="Approval"/> requires, or 0 if it has none.</summary>
    public static int ApprovalsNeededBy(AuditRecord approval) =>
        int.TryParse(Describe(approval).Split(' ')[0], CultureInfo.InvariantCulture, out var needed) ? needed : 0;

    /// <summary>The note that ends the approvals of a balance.</summary>
    public static string Completion(IEnumerable<string> digests) => CompletionPrefix + string.Join(' ', digests);

    /// <summary>Whether a completion ends the approvals with the given digest, which a mark may have shortened.</summary>
    public static bool Ends(AuditRecord completion, string digest) => completion.Detail!.Contains($" {digest}", StringComparison.Ordinal);

    /// <summary>The detail of an approval or a completion, for display.</summary>
    public static string Describe(AuditRecord record) =>
        IsCompletion(record) ? $"it used the plans {record.Detail![CompletionPrefix.Length..]}" : record.Detail![ApprovalPrefix.Length..];

    /// <summary>The reason for a release that a drain requests.</summary>
    public static string DrainRelease(string member, string actor) => $"{member}{DrainedBy}{actor}";

    public static bool IsDrainRelease(string? reason, string member) =>
        reason?.StartsWith(member + DrainedBy, StringComparison.Ordinal) == true;
}
