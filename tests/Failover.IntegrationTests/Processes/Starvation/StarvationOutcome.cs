namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>What a starvation has cost.</summary>
internal sealed record StarvationOutcome(ExpiredLeases Expired, SuccessorStart Successor)
{
    public override string ToString() => $"expired leases: {Expired}, successor: {Successor}";
}
