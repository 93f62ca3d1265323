namespace TaskDispatch.Store;

/// <summary>A task as sent to a worker.</summary>
/// <param name="Id">The task's ID in the store.</param>
/// <param name="Payload">The input of the computation.</param>
/// <param name="Rounds">The number of hash rounds to compute.</param>
public sealed record WorkItem(long Id, string Payload, int Rounds);
