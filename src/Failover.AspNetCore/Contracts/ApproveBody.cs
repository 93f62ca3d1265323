using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of an approval.</summary>
internal sealed record ApproveBody : CommandBody
{
    [Description("The number of the promotion request.")]
    public required long Request { get; init; }

    [Description("The revision of the request that the operator has seen.")]
    public required int Revision { get; init; }

    [Description("A candidate to promote instead of the proposed one, or null.")]
    public string? Candidate { get; init; }

    [Description("Overrides the candidate's ineligibility. Requires a reason.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Force { get; init; }
}
