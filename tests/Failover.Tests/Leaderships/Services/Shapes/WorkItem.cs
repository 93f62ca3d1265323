namespace Failover.Tests.Leaderships.Services.Shapes;

/// <summary>An item of a queue. Processing it takes until <paramref name="MayEnd"/> completes, or until it is cancelled.</summary>
internal sealed record WorkItem(string Name, Task MayEnd);
