namespace TaskDispatch.Store;

/// <summary>A task as submitted by a client.</summary>
/// <param name="ClientKey">The idempotency key. The client chooses it and reuses it on every retry.</param>
/// <param name="Payload">The input of the computation.</param>
/// <param name="Rounds">The number of hash rounds, which determines the cost.</param>
public sealed record NewTask(string ClientKey, string Payload, int Rounds);
