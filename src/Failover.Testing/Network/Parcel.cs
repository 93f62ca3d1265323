namespace Failover.Testing;

/// <summary>Bytes in flight.</summary>
/// <param name="Bytes">The bytes, or empty for the end of the stream.</param>
/// <param name="DueAt">The arrival timestamp, unless a fault delays them.</param>
internal readonly record struct Parcel(ReadOnlyMemory<byte> Bytes, long DueAt);
