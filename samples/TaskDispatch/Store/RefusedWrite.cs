namespace TaskDispatch.Store;

/// <summary>A write that the database rejected because its term was stale.</summary>
public sealed record RefusedWrite(string Election, string Member, long Term, long HighestTerm, string Operation);
