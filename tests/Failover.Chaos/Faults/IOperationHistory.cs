using Failover.Chaos.Checks;

namespace Failover.Chaos.Faults;

/// <summary>A client that records its operations.</summary>
internal interface IOperationHistory
{
    /// <summary>The operations that got a response: confirmations, and handovers as promotions.</summary>
    IReadOnlyCollection<LeadershipOperation> Responses { get; }
}
