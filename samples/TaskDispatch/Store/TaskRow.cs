namespace TaskDispatch.Store;

/// <summary>The current state of a task.</summary>
/// <param name="Id">The task's ID in the store.</param>
/// <param name="ClientKey">The key under which a client enqueued it.</param>
/// <param name="State">One of <see cref="TaskState"/>.</param>
/// <param name="Worker">The current or last worker, or null if the task was never assigned.</param>
/// <param name="Assignments">The number of times the task was assigned.</param>
/// <param name="Result">The recorded result, or null.</param>
public sealed record TaskRow(long Id, string ClientKey, string State, string? Worker, long Assignments, string? Result);
