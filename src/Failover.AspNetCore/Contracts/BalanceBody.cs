using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a balance.</summary>
internal sealed record BalanceBody : CommandBody
{
    [Description("The elections that may move; null for all.")]
    public ElectionSelector? Select { get; init; }

    [Description(
        "Includes the elections that require approval, approves their handovers, and performs the whole plan. If a policy requires " +
        "several operators, nothing moves until the last one has sent this command.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Approve { get; init; }

    [Description("With approve, the plan of the dry run that was reviewed. If the plan has changed, nothing is approved.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExpectedPlan { get; init; }

    [Description("Also moves leaders that an operator chose, for example with a handover.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IncludeChosen { get; init; }
}
