using Failover.Leases;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>One execution of a leader service or a round. The lease is null if the leadership had already ended when it began.</summary>
internal sealed record WorkRun(RandomHost Host, string Service, Leadership Leadership, SessionLease? Lease)
{
    /// <summary>Null if the election has no progress timeout.</summary>
    public TermProgress? Progress { get; init; }

    public bool IsRound => Service == nameof(RandomRound);

    public override string ToString() => $"{Service} of {Leadership.Election} in term {Leadership.Term} on {Host}";
}
