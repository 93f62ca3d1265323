namespace TaskDispatch.Store;

/// <summary>
/// The fencing token sent with every write of the dispatcher. The database rejects the write if it has seen a higher term.
/// </summary>
/// <param name="Election">The election that the writer leads.</param>
/// <param name="Term">The term of its leadership.</param>
/// <param name="Member">The writer, for the list of rejected writes.</param>
public readonly record struct Fence(string Election, long Term, string Member);
