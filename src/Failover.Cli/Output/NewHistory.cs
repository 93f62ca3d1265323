namespace Failover.Cli.Output;

/// <summary>The place in an audit file at which the records of a reinitialized or recovered cluster begin.</summary>
/// <param name="Line">The line of its first record.</param>
/// <param name="First">The number of that record.</param>
/// <param name="PreviousLast">The number of the previous history's last record.</param>
/// <param name="PreviousHead">The hash of that record, which no later hash covers.</param>
internal sealed record NewHistory(long Line, long First, long PreviousLast, string PreviousHead);
