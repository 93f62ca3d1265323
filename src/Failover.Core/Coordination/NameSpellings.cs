using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// Finds the names of elections and partition sets without regard to case. Members and operators treat names that way, but the state is
/// ordinal, and must remain so for stored logs to replay unchanged.
/// </summary>
internal sealed class NameSpellings
{
    private const string FirstPartition = ".0";

    /// <summary>
    /// The existing names that have a capital letter; no array is empty. Lowercase names, which include all keys of groups, are looked up
    /// in the state instead.
    /// </summary>
    private readonly Dictionary<string, string[]> _capitalized = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the existing names that equal a name if case is ignored.</summary>
    public string[] Of(ClusterState state, string name)
    {
        var capitalized = _capitalized.GetValueOrDefault(name, []);
        var lowercase = name.ToLowerInvariant();
        return Exists(state, lowercase) ? [.. capitalized, lowercase] : capitalized;
    }

    /// <summary>Returns the existing names that differ from another one only in case.</summary>
    public IEnumerable<string> FindAmbiguous(ClusterState state) =>
        _capitalized.Keys.Select(name => Of(state, name)).Where(spellings => spellings.Length > 1).SelectMany(spellings => spellings);

    /// <summary>Handles the creation or removal of an election.</summary>
    public void Update(ClusterState state, string election)
    {
        if (!election.Any(char.IsUpper))
        {
            return;
        }

        UpdateName(state, election);
        if (election.EndsWith(FirstPartition, StringComparison.Ordinal))
        {
            // A set is created and removed together with its elections.
            UpdateName(state, election[..^FirstPartition.Length]);
        }
    }

    private static bool Exists(ClusterState state, string name) =>
        state.Elections.ContainsKey(name) || state.PartitionSets.ContainsKey(name);

    private void UpdateName(ClusterState state, string name)
    {
        var others = Array.FindAll(_capitalized.GetValueOrDefault(name, []), other => other != name);
        if (Exists(state, name))
        {
            _capitalized[name] = [.. others, name];
        }
        else if (others.Length > 0)
        {
            _capitalized[name] = others;
        }
        else
        {
            _capitalized.Remove(name);
        }
    }
}
