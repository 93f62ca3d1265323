using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Failover.Elections;

/// <summary>The voter set after a membership change. Until the first change, the settings define the voters.</summary>
/// <param name="Generation">The sequence number of this voter set. The configured set is the first.</param>
/// <param name="Voters">The voters, sorted by name.</param>
/// <param name="By">The actor that requested the change. The result is withheld until <see cref="IsSettled"/> is true.</param>
internal sealed record VoterList(long Generation, ImmutableArray<Voter> Voters, OperatorNote By)
{
    /// <summary>The generation of the configured voter set.</summary>
    public const long First = 1;

    /// <summary>
    /// Whether a majority of these voters has elected a coordinator, after which the previous voters are no longer needed.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSettled { get; init; }

    /// <summary>
    /// Distinguishes this voter set from others of the same generation, which can exist after a recovery or reinitialization.
    /// </summary>
    [JsonIgnore]
    public string Id => $"{Generation} {By.Key}";

    [JsonIgnore]
    public IReadOnlyCollection<string> Names => [.. Voters.Select(voter => voter.Name)];

    public bool Has(string member) => Voters.Any(voter => voter.Name == member);

    /// <summary>Whether a previous voter remains a voter with the same data directory.</summary>
    public bool Keeps(string member) => Voters.Any(voter => voter.Name == member && voter.RenewedIn != Generation);
}
