namespace Failover.IntegrationTests.Processes;

/// <summary>A leadership as its process last reported it, with timestamps of the monotonic clock that all processes share.</summary>
internal sealed record ReportedLeadership(string Process, string Election, long Term, bool IsHeld, long BeganAt, long LastHeldAt);
