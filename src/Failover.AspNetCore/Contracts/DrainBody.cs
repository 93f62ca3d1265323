using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a drain.</summary>
internal sealed record DrainBody : CommandBody
{
    [Description(
        "Also approves the handovers that require approval, and returns a DrainResult. If a policy requires several operators, " +
        "nothing moves until the last one has sent this command.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Approve { get; init; }

    [Description("With approve, the plan of the dry run that was reviewed. If the plan has changed, nothing is approved.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExpectedPlan { get; init; }
}
