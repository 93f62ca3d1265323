using Failover.Operations;

namespace Failover.Administration;

/// <summary>The operations of an approved drain or balance, which alone may send reasons that end with a <c>PlanMark</c>.</summary>
internal interface IPlanOperations : IFailoverOperations
{
    /// <summary>Executes a command of a planned move without validating it. It cannot be cancelled.</summary>
    Task<OperatorResult> ExecuteMoveAsync(OperatorCommand command);
}
