namespace Failover.Benchmarks.Compared.Members;

/// <summary>The leader election of a system under comparison.</summary>
internal interface IElection
{
    /// <summary>Waits for leadership, invokes the callback, and returns when the leadership ends.</summary>
    Task LeadAsync(Func<CancellationToken, Task> act, CancellationToken stopping);
}
