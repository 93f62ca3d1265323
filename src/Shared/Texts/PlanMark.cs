using System.Globalization;

namespace Failover.Shared;

/// <summary>
/// The end of a stored text that ties it to an approved drain or balance, such as <c>(drain of n1, plan 5d0c…)</c>. Members of different
/// releases read it, so its form must not change.
/// </summary>
/// <param name="Subject">The command: <see cref="Balance"/> or <see cref="DrainOf"/>.</param>
/// <param name="Digest">The digest of the plan that the operator approved.</param>
/// <param name="ApprovedAt">When the operator approved it; null in the record of the approval itself.</param>
internal sealed record PlanMark(string Subject, string Digest, DateTimeOffset? ApprovedAt = null)
{
    public const string Balance = "balance";

    /// <summary>Completes the error for a reason that <see cref="IsImitatedBy"/> matches.</summary>
    public const string ReasonRule =
        "must not end like the record of an approved drain or balance, '(drain of …, plan …)' or '(balance, plan …)'; reword its end";

    private const string Start = " (";
    private const string Drain = "drain of ";
    private const string SuccessorLabel = ", successor ";
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    /// <summary>
    /// The member that an approval is for, or null. The record of an approval names the request's candidate, which may be another one.
    /// </summary>
    public string? Successor { get; init; }

    /// <summary>The member to drain, or null for a balance.</summary>
    public string? Drained => Subject == Balance ? null : Subject[Drain.Length..];

    public static string DrainOf(string member) => Drain + member;

    /// <summary>Whether a caller's reason would be read as a mark once it is stored, on one line and possibly after a prefix.</summary>
    public static bool IsImitatedBy(string? reason) => reason is not null && Find($" {PlainText.OneLine(reason)}") is not null;

    /// <summary>Returns the mark at the end of a text, or null.</summary>
    public static PlanMark? Find(string? text)
    {
        var start = text?.LastIndexOf(Start, StringComparison.Ordinal) ?? -1;
        if (start < 0 || !text!.EndsWith(')'))
        {
            return null;
        }

        var fields = text[(start + Start.Length)..^1].Split(SuccessorLabel);
        var parts = fields[0].Split([", plan ", ", approved "], StringSplitOptions.None);
        if (parts[0] != Balance && !parts[0].StartsWith(Drain, StringComparison.Ordinal))
        {
            return null;
        }

        return parts switch
        {
            [var subject, var digest] => new PlanMark(subject, digest),
            [var subject, var digest, var time] when TryParseTime(time, out var at) =>
                new PlanMark(subject, digest, at) { Successor = fields.ElementAtOrDefault(1) },
            _ => null,
        };
    }

    /// <summary>Returns the part of a text before its mark, if it has one.</summary>
    public static string RemoveFrom(string text) => Find(text) is null ? text : text[..text.LastIndexOf(Start, StringComparison.Ordinal)];

    /// <summary>Appends the mark to a reason, which is shortened if necessary.</summary>
    public string AppendToReason(string reason)
    {
        var mark = AppendTo("");
        return PlainText.Shorten(reason, CommandLimits.Reason - mark.Length) + mark;
    }

    public string AppendTo(string text)
    {
        var approved = ApprovedAt is { } at ? $", approved {at.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)}" : "";
        var successor = Successor is null ? "" : SuccessorLabel + Successor;
        return $"{text}{Start}{Subject}, plan {Digest}{approved}{successor})";
    }

    private static bool TryParseTime(string text, out DateTimeOffset at) =>
        DateTimeOffset.TryParseExact(text, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out at);
}
