using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Routing;

/// <summary>Validates text for the audit trail: a single line without control or bidirectional formatting characters.</summary>
internal static class TextRule
{
    /// <summary>
    /// Returns the reason as a single line, or null if there is none. Rejects a missing required reason, and one that is too long,
    /// contains control characters, or would count as the approval of a drain or balance.
    /// </summary>
    public static string? ReadReason(string? text, bool isRequired)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return isRequired ? throw Reject("'reason' is missing: this needs one, for the audit trail") : null;
        }

        var reason = PlainText.OneLine(text);
        if (reason.Length > CommandLimits.Reason)
        {
            throw Reject($"'reason' has {reason.Length} characters; it may have {CommandLimits.Reason}");
        }

        if (PlanMark.IsImitatedBy(reason))
        {
            throw Reject($"'reason' {PlanMark.ReasonRule}");
        }

        return PlainText.IsPlain(reason)
            ? reason
            : throw Reject(
                $"'reason' contains a control character (U+{(int)reason.First(c => !PlainText.IsPlain(c)):X4}); leave it out");
    }

    /// <summary>Truncates and sanitizes untrusted text, so that it can be included in a response or a log message.</summary>
    public static string Quote(string text)
    {
        const int max = 60;
        var cut = text.Length > max ? text[..max] + "…" : text;
        return string.Concat(cut.Select(c => PlainText.IsPlain(c) && !char.IsSurrogate(c) ? c : '?'));
    }

    private static ProblemException Reject(string message) => new(StatusCodes.Status400BadRequest, message, "reason");
}
