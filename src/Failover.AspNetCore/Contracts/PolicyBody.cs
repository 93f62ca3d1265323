using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a policy change.</summary>
internal sealed record PolicyBody : CommandBody
{
    [Description("The complete new policy. Its name is required, and other omitted fields are set to their defaults.")]
    public required PromotionPolicy Policy { get; init; }

    [Description(
        "The expected current revision of the policy. The command is rejected if the revision differs. Null skips the check.")]
    public int? ExpectedRevision { get; init; }

    [Description(
        "Whether the policy follows the members' settings from now on. If true, 'policy' applies until all members are configured " +
        "with the same policy. If false, it applies until an operator changes it.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FollowsSettings { get; init; }
}
