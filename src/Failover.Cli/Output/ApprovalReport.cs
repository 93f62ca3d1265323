namespace Failover.Cli.Output;

/// <summary>The result for one of several requests that were approved together.</summary>
/// <param name="Election">The election, or null if the request is not open.</param>
/// <param name="Request">The request's number.</param>
/// <param name="Revision">The revision to which the approval was bound.</param>
/// <param name="Outcome">The outcome, or null if the server returned none, for example because access was denied.</param>
/// <param name="Message">The description of the outcome.</param>
internal sealed record ApprovalReport(string? Election, long Request, int Revision, OperatorOutcome? Outcome, string Message);
