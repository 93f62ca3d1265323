namespace Failover.Benchmarks.Compared;

/// <summary>A way in which a leader crashes.</summary>
/// <param name="Name">The name in the result table.</param>
/// <param name="HeapMebibytes">The memory that the leader allocates first.</param>
/// <param name="WritesDump">Whether it throws an unhandled exception and writes a crash dump, instead of receiving SIGKILL.</param>
internal sealed record CrashKind(string Name, int HeapMebibytes, bool WritesDump);
