using Failover.Shared;

namespace Failover.Administration;

/// <summary>What a drain or a balance may move.</summary>
internal sealed record PlanScope
{
    /// <summary>The member to drain, or null for a balance.</summary>
    public string? Drained { get; init; }

    /// <summary>The elections that may move, or null for all.</summary>
    public IReadOnlySet<string>? Elections { get; init; }

    /// <summary>Whether the elections that require approval move.</summary>
    public bool Approves { get; init; }

    /// <summary>Whether a balance moves leaders that an operator chose.</summary>
    public bool IncludesChosen { get; init; }

    /// <summary>The command's name in the audit trail.</summary>
    public string Verb => Drained is null ? "balance" : "drain";

    /// <inheritdoc cref="PlanMark.Subject"/>
    public string Subject => Drained is null ? PlanMark.Balance : PlanMark.DrainOf(Drained);

    public bool Includes(string election) => Elections?.Contains(election) != false;
}
