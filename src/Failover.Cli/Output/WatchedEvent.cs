using Failover.Audit;

namespace Failover.Cli.Output;

/// <summary>One line of the JSON output of <c>watch</c>.</summary>
internal sealed record WatchedEvent
{
    /// <summary><c>status</c> or <c>audit</c>.</summary>
    public required string Event { get; init; }

    /// <summary>The address of the member that sent the event.</summary>
    public required string Server { get; init; }

    public ClusterStatus? Status { get; init; }

    public AuditRecord? Audit { get; init; }
}
