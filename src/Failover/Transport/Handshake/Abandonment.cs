using Failover.Elections;

namespace Failover.Transport;

/// <summary>The finding that a recovery has replaced this member's history.</summary>
internal sealed record Abandonment(ClusterHistory Successor, string ReportedBy)
{
    /// <summary>Describes the finding for the status and for alerts.</summary>
    public string Describe(string member) =>
        $"The cluster was recovered without {member}, and continues from term {Successor.Floor}. {member} has stopped serving and keeps " +
        "its data. See docs/operations/disaster-recovery.md.";
}
