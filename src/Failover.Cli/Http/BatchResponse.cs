namespace Failover.Cli.Http;

/// <summary>The response to a command that has a result for each of several elections.</summary>
/// <param name="Body">The body of the 200 response.</param>
/// <param name="FollowsUnconfirmedAttempt">Whether an earlier attempt may have done something that the body does not report.</param>
internal sealed record BatchResponse<T>(T Body, bool FollowsUnconfirmedAttempt);
