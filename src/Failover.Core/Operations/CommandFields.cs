using Failover.Shared;

namespace Failover.Operations;

/// <summary>
/// Validates the fields of operator commands. Each check returns the field's name and the error, or null if the field is valid.
/// </summary>
internal static class CommandFields
{
    private const string NoPlainText = "without control or bidirectional-formatting characters";
    private static readonly TimeSpan MaxPause = TimeSpan.FromDays(366);

    public static (string Field, string Message)? CheckActor(string actor) =>
        actor is { Length: > 0 and <= CommandLimits.Actor } && PlainText.IsPlain(actor)
            ? null
            : ("actor", $"must be 1 to {CommandLimits.Actor} characters, {NoPlainText}");

    public static (string Field, string Message)? Check(OperatorNote by) =>
        CheckActor(by.Actor)
        ?? (by.Key is { Length: > 0 and <= CommandLimits.Key } && PlainText.IsVisibleAscii(by.Key)
            ? ((string, string)?)null
            : ("Idempotency-Key", $"must be 1 to {CommandLimits.Key} visible ASCII characters"))
        ?? (by.Reason is null || (by.Reason.Length <= CommandLimits.Reason && PlainText.IsPlain(by.Reason))
            ? null
            : ("reason", $"must be at most {CommandLimits.Reason} characters, {NoPlainText}; it has {by.Reason.Length}"));

    public static (string Field, string Message)? Check(PromotionPolicy policy) =>
        Name("policy.name", policy.Name)
        ?? Range("policy.approvals", policy.Approvals, 1, PolicyLimits.Approvals)
        ?? Duration("policy.requestTimeoutMs", policy.RequestTimeoutMs, PolicyLimits.MaxTime)
        ?? (Enum.IsDefined(policy.OnRequestTimeout)
                ? ((string, string)?)null
                : ("policy.onRequestTimeout", $"must be one of {string.Join(", ", Enum.GetNames<RequestTimeoutAction>())}"))
        ?? Range("policy.mostPromotions", policy.MostPromotions, 1, PolicyLimits.Promotions)
        ?? Duration("policy.windowMs", policy.WindowMs, PolicyLimits.MaxTime)
        ?? OptionalName("policy.withinLabel", policy.WithinLabel)
        ?? (policy is { Name: PromotionPolicy.WithinLimitsName, MostPromotions: null, WithinLabel: null }
            ? ("policy.mostPromotions",
                $"the policy {PromotionPolicy.WithinLimitsName} needs a limit: mostPromotions, withinLabel, or both")
            : null);

    /// <summary>Requires a reason. <paramref name="why"/> completes the error message.</summary>
    public static (string Field, string Message)? Reason(OperatorNote by, string why) =>
        string.IsNullOrWhiteSpace(by.Reason) ? ("reason", $"a reason is required {why}") : null;

    public static (string Field, string Message)? Name(string field, string? value) =>
        value is not null && NameSyntax.IsValid(value)
            ? null
            : (field, $"must be 1 to {NameSyntax.MaxLength} letters (a-z, A-Z), digits, '-', '_' or '.'");

    public static (string Field, string Message)? ElectionName(string? value) =>
        value is not null && NameSyntax.IsValidElection(value) ? null : Name("election", value);

    public static (string Field, string Message)? OptionalName(string field, string? value) => value is null ? null : Name(field, value);

    /// <summary>Checks only the length and characters. The member that parses the address validates its syntax.</summary>
    public static (string Field, string Message)? Address(string field, string? value) =>
        value is { Length: > 0 and <= CommandLimits.Address } && PlainText.IsPlain(value)
            ? null
            : (field, $"must be host:port, of at most {CommandLimits.Address} characters, {NoPlainText}");

    public static (string Field, string Message)? Positive(string field, long value) => value > 0 ? null : (field, "must be 1 or more");

    public static (string Field, string Message)? NotNegative(string field, long? value) =>
        value is not < 0 ? null : (field, "must be 0 or more");

    public static (string Field, string Message)? PauseDuration(string field, long? milliseconds) =>
        Duration(field, milliseconds, MaxPause);

    public static (string Field, string Message)? Range(string field, long? value, long lowest, long highest) =>
        value is null || (value >= lowest && value <= highest) ? null : (field, $"must be from {lowest} to {highest}; it is {value}");

    private static (string Field, string Message)? Duration(string field, long? milliseconds, TimeSpan max) =>
        Range(field, milliseconds, (long)PolicyLimits.MinTime.TotalMilliseconds, (long)max.TotalMilliseconds);
}
