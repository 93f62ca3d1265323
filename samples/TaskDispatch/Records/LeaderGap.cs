namespace TaskDispatch.Records;

/// <summary>The time between two leaderships in which no leader acted. It can exceed the vacancy by up to the sampling interval.</summary>
/// <param name="FromTerm">The earlier term.</param>
/// <param name="ToTerm">The next term in which a leader acted.</param>
/// <param name="Nanoseconds">The time from the last known act of one term to the first of the next. Negative if they overlap.</param>
public sealed record LeaderGap(long FromTerm, long ToTerm, long Nanoseconds);
