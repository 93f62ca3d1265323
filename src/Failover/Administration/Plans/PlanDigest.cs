using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Failover.Operations;
using Failover.Serialization;

namespace Failover.Administration;

/// <summary>
/// Identifies what an approval covers, without naming elections, because every team can read its record. Each part begins with short hashes
/// of only some of its content, which show what has changed, and ends with a hash of all of it.
/// </summary>
/// <param name="Named">The part for the elections that are approved by name.</param>
/// <param name="Groups">One part for each <see cref="PlannedGroup"/>.</param>
internal sealed record PlanDigest(string Named, IReadOnlyList<string> Groups)
{
    private const int HintLength = 4;
    private const int HashLength = 16;

    /// <summary>Keeps a mark shorter than the longest reason.</summary>
    private const int MaxGroupsInMark = 32;

    /// <summary>The text for a reason. If it omits a group, a repetition after an interruption may need new approvals.</summary>
    public string ShortText => string.Join('.', Groups.Take(MaxGroupsInMark).Prepend(Named));

    public string Text => string.Join('.', Groups.Prepend(Named));

    public static PlanDigest Parse(string text)
    {
        var parts = text.Split('.');
        return new PlanDigest(parts[0], parts[1..]);
    }

    public static string OfNamed(IEnumerable<PlannedMove> moves)
    {
        PlannedMove[] named = [.. moves.Where(move => move.IsApprovedByName).OrderBy(move => move.Move.Election, StringComparer.Ordinal)];
        var terms = Join(move => FormattableString.Invariant($"{move.Move.Election} {move.Move.Term}"));
        var policies = Join(move => FormattableString.Invariant($"{move.PolicyRevision}"));
        var successors = Join(move => move.Move.To);
        return Hash(terms, HintLength) + Hash(policies, HintLength) + Hash($"{terms}\n{policies}\n{successors}", HashLength);

        string Join(Func<PlannedMove, string> select) => string.Join(' ', named.Select(select));
    }

    public static string OfGroup(PlannedGroup group)
    {
        var policy = $"{group.Group} {JsonSerializer.Serialize(group.Policy, FailoverJson.Default.PromotionPolicy)}";
        return Hash(policy, HintLength) + Hash($"{policy}\n{string.Join(' ', group.Successors)}", HashLength);
    }

    /// <summary>Compares the part for the named elections with that of another plan.</summary>
    public PlanDifference CompareNamed(string other)
    {
        if (Named == other)
        {
            return PlanDifference.None;
        }

        return Named.AsSpan().CommonPrefixLength(other) switch
        {
            < HintLength => PlanDifference.Elections,
            < 2 * HintLength => PlanDifference.Policy,
            _ => PlanDifference.Successors,
        };
    }

    /// <summary>Looks for a group's part of another plan.</summary>
    public PlanDifference CompareGroup(string other)
    {
        if (Groups.Contains(other))
        {
            return PlanDifference.None;
        }

        var hasSamePolicy = Groups.Any(group => group.AsSpan().CommonPrefixLength(other) >= HintLength);
        return hasSamePolicy ? PlanDifference.Successors : PlanDifference.Policy;
    }

    private static string Hash(string text, int length) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, length / 2);
}
