using Failover.Shared;

namespace Failover.Operations;

/// <summary>
/// Validates the fields of operator commands. Each check returns the field's name and the error, or null if the field is valid.
/// </summary>
internal static class CommandFields
{
    private const string NoPlainText = "without control or bidirectional-formatting characters";
    private static readonly TimeSpan MaxPause = TimeSpan.FromDays(366);

    public static FieldProblem? CheckActor(string actor) =>
        actor is { Length: > 0 and <= CommandLimits.Actor } && PlainText.IsPlain(actor)
            ? null
            : new FieldProblem("actor", $"must be 1 to {CommandLimits.Actor} characters, {NoPlainText}");

    public static FieldProblem? Check(OperatorNote by) =>
        CheckActor(by.Actor) ?? CheckKey(by.Key) ?? CheckReason(by.Reason) ?? CheckHasNoMark(by.Reason);

    public static FieldProblem? Check(PromotionPolicy policy) =>
        Name("policy.name", policy.Name)
        ?? Range("policy.approvals", policy.Approvals, 1, PolicyLimits.Approvals)
        ?? Duration("policy.requestTimeoutMs", policy.RequestTimeoutMs, PolicyLimits.MaxTime)
        ?? CheckTimeoutAction(policy.OnRequestTimeout)
        ?? Range("policy.mostPromotions", policy.MostPromotions, 1, PolicyLimits.Promotions)
        ?? Duration("policy.windowMs", policy.WindowMs, PolicyLimits.MaxTime)
        ?? OptionalName("policy.withinLabel", policy.WithinLabel)
        ?? CheckHasLimit(policy);

    /// <summary>Requires a reason. <paramref name="why"/> completes the error message.</summary>
    public static FieldProblem? Reason(OperatorNote by, string why) =>
        string.IsNullOrWhiteSpace(by.Reason) ? new FieldProblem("reason", $"a reason is required {why}") : null;

    public static FieldProblem? Name(string field, string? value) =>
        value is not null && NameSyntax.IsValid(value)
            ? null
            : new FieldProblem(field, $"must be 1 to {NameSyntax.MaxLength} letters (a-z, A-Z), digits, '-', '_' or '.'");

    public static FieldProblem? ElectionName(string? value) =>
        value is not null && NameSyntax.IsValidElection(value) ? null : Name("election", value);

    public static FieldProblem? OptionalName(string field, string? value) => value is null ? null : Name(field, value);

    /// <summary>Checks only the length and characters. The member that parses the address validates its syntax.</summary>
    public static FieldProblem? Address(string field, string? value) =>
        value is { Length: > 0 and <= CommandLimits.Address } && PlainText.IsPlain(value)
            ? null
            : new FieldProblem(field, $"must be host:port, of at most {CommandLimits.Address} characters, {NoPlainText}");

    public static FieldProblem? Positive(string field, long value) =>
        value > 0 ? null : new FieldProblem(field, "must be 1 or more");

    public static FieldProblem? NotNegative(string field, long? value) =>
        value is not < 0 ? null : new FieldProblem(field, "must be 0 or more");

    public static FieldProblem? PauseDuration(string field, long? milliseconds) =>
        Duration(field, milliseconds, MaxPause);

    public static FieldProblem? Range(string field, long? value, long lowest, long highest) =>
        value is null || (value >= lowest && value <= highest)
            ? null
            : new FieldProblem(field, $"must be from {lowest} to {highest}; it is {value}");

    private static FieldProblem? Duration(string field, long? milliseconds, TimeSpan max) =>
        Range(field, milliseconds, (long)PolicyLimits.MinTime.TotalMilliseconds, (long)max.TotalMilliseconds);

    private static FieldProblem? CheckKey(string key) =>
        key is { Length: > 0 and <= CommandLimits.Key } && PlainText.IsVisibleAscii(key)
            ? null
            : new FieldProblem("Idempotency-Key", $"must be 1 to {CommandLimits.Key} visible ASCII characters");

    private static FieldProblem? CheckReason(string? reason) =>
        reason is null || (reason.Length <= CommandLimits.Reason && PlainText.IsPlain(reason))
            ? null
            : new FieldProblem("reason", $"must be at most {CommandLimits.Reason} characters, {NoPlainText}; it has {reason.Length}");

    /// <summary>Only the member that receives a call checks this, because the coordinator must accept the moves of every release.</summary>
    private static FieldProblem? CheckHasNoMark(string? reason) =>
        PlanMark.IsImitatedBy(reason) ? new FieldProblem("reason", PlanMark.ReasonRule) : null;

    private static FieldProblem? CheckTimeoutAction(RequestTimeoutAction action) =>
        Enum.IsDefined(action)
            ? null
            : new FieldProblem("policy.onRequestTimeout", $"must be one of {string.Join(", ", Enum.GetNames<RequestTimeoutAction>())}");

    private static FieldProblem? CheckHasLimit(PromotionPolicy policy) =>
        policy is { Name: PromotionPolicy.WithinLimitsName, MostPromotions: null, WithinLabel: null }
            ? new FieldProblem(
                "policy.mostPromotions",
                $"the policy {PromotionPolicy.WithinLimitsName} needs a limit: mostPromotions, withinLabel, or both")
            : null;
}
