using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Contracts;

/// <summary>The fields common to all command bodies.</summary>
/// <remarks>The CLI omits unset fields, because an older server rejects those that it does not know.</remarks>
internal abstract record CommandBody
{
    [Description(
        "The reason, for the audit trail; at most 1,024 characters. Tabs and line breaks are replaced with spaces; " +
        "other control characters are rejected.")]
    public string? Reason { get; init; }

    [Description("Reports what would happen without changing anything.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DryRun { get; init; }
}
