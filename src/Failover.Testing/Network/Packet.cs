namespace Failover.Testing;

/// <summary>Bytes in flight, with their arrival timestamp. An empty packet ends the stream.</summary>
internal readonly record struct Packet(ReadOnlyMemory<byte> Bytes, long DueAt);
