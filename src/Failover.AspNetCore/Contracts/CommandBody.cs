using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The fields common to all command bodies.</summary>
internal abstract record CommandBody
{
    [Description(
        "The reason, for the audit trail; at most 1,024 characters. Tabs and line breaks are replaced with spaces; " +
        "other control characters are rejected.")]
    public string? Reason { get; init; }

    [Description("Reports what would happen without changing anything.")]
    public bool DryRun { get; init; }
}
