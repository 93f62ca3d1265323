namespace TaskDispatch.Cluster;

/// <summary>The result of freezing a member.</summary>
/// <param name="AtNanoseconds">The time of the freeze, on the <see cref="Records.BootClock"/>.</param>
/// <param name="HasLock">Whether the member holds the database's write lock.</param>
public sealed record MemberFreeze(long AtNanoseconds, bool HasLock);
