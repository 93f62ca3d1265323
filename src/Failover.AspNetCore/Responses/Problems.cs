using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Responses;

/// <summary>Maps outcomes to status codes and titles.</summary>
internal static class Problems
{
    /// <summary>Creates the problem for a command whose outcome is not <see cref="OperatorOutcome.Done"/>.</summary>
    public static Problem Of(OperatorResult result) => Create(StatusOf(result.Outcome), result.Message) with
    {
        Outcome = result.Outcome,
        Field = result.Field,
        Key = result.Key,
        Election = result.Election,
        Term = result.Term,
        Request = result.Request,
    };

    /// <summary>Creates the problem for a selector that is invalid or names something unknown.</summary>
    public static Problem Of(ElectionSelectorException error) =>
        Create(StatusOf(error.Outcome), error.Message) with { Field = error.Field };

    /// <summary>Creates a problem for a status code.</summary>
    public static Problem Create(int status, string detail) => new()
    {
        Status = status,
        Title = TitleOf(status),
        Detail = detail,
        Outcome = OutcomeOf(status),
    };

    /// <summary>Describes an outage to anonymous callers. It omits the cause, which names members and addresses.</summary>
    public static string DescribeUnknownLeader(string election) =>
        $"the leader of '{election}' is unknown, because this member is not connected to the cluster";

    /// <summary>The status of each outcome.</summary>
    public static int StatusOf(OperatorOutcome outcome) => outcome switch
    {
        OperatorOutcome.Done => StatusCodes.Status200OK,
        OperatorOutcome.Invalid => StatusCodes.Status400BadRequest,
        OperatorOutcome.NotFound => StatusCodes.Status404NotFound,
        OperatorOutcome.Conflict or OperatorOutcome.NotEligible => StatusCodes.Status409Conflict,
        OperatorOutcome.Stale => StatusCodes.Status412PreconditionFailed,
        OperatorOutcome.Unavailable => StatusCodes.Status503ServiceUnavailable,
        _ => StatusCodes.Status504GatewayTimeout,
    };

    private static OperatorOutcome? OutcomeOf(int status) => status switch
    {
        StatusCodes.Status400BadRequest => OperatorOutcome.Invalid,
        StatusCodes.Status413PayloadTooLarge => OperatorOutcome.Invalid,
        StatusCodes.Status415UnsupportedMediaType => OperatorOutcome.Invalid,
        StatusCodes.Status404NotFound => OperatorOutcome.NotFound,
        StatusCodes.Status503ServiceUnavailable => OperatorOutcome.Unavailable,
        _ => null,
    };

    private static string TitleOf(int status) => status switch
    {
        StatusCodes.Status400BadRequest => "Invalid request",
        StatusCodes.Status401Unauthorized => "Not authenticated",
        StatusCodes.Status403Forbidden => "Not allowed",
        StatusCodes.Status404NotFound => "Not found",
        StatusCodes.Status405MethodNotAllowed => "Method not allowed",
        StatusCodes.Status409Conflict => "Conflict with the current state",
        StatusCodes.Status412PreconditionFailed => "The state has changed",
        StatusCodes.Status413PayloadTooLarge => "Request body too large",
        StatusCodes.Status415UnsupportedMediaType => "Unsupported media type",
        StatusCodes.Status421MisdirectedRequest => "Not the leader",
        StatusCodes.Status429TooManyRequests => "Too many requests",
        StatusCodes.Status503ServiceUnavailable => "Temporarily unavailable",
        StatusCodes.Status504GatewayTimeout => "Outcome unknown",
        _ => "The request failed",
    };
}
