namespace Failover.Cli.Output;

/// <summary>The result for one of several requests that were approved together.</summary>
/// <remarks>The election is null if the request is not open. The outcome is null if the server returned none, as for a 403.</remarks>
internal sealed record ApprovalReport(string? Election, long Request, int Revision, OperatorOutcome? Outcome, string Message);
