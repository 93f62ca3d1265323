namespace Failover.Storage;

/// <summary>The log that a single member had when its cluster was expanded.</summary>
/// <param name="Id">Random, because two members may each bring a history.</param>
/// <param name="Index">Its last entry.</param>
internal sealed record BootstrapHistory(Guid Id, long Index);
