using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a promotion without a request.</summary>
internal sealed record PromoteBody : CommandBody
{
    [Description("The member to promote.")]
    public required string Candidate { get; init; }

    [Description("The expected term: the current leader's or, during a vacancy, the last leader's.")]
    public required long ExpectedTerm { get; init; }

    [Description("Overrides the candidate's ineligibility, and deposes a live leader.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Force { get; init; }
}
