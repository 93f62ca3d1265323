using Failover.Sessions;

namespace Failover.Operations;

/// <summary>How many voters are up, and how many more may fail. A voter is up while it has an open session. Immutable.</summary>
/// <param name="Total">The number of voters.</param>
/// <param name="Down">The names of the voters that are down.</param>
public sealed record VoterHealth(int Total, IReadOnlyList<string> Down)
{
    /// <summary>The number of voters that are up.</summary>
    public int Up => Total - Down.Count;

    /// <summary>The number of voters that form a majority.</summary>
    public int Quorum => VoterSet.QuorumOf(Total);

    /// <summary>How many more voters may fail before the cluster loses its majority.</summary>
    public int FailureTolerance => Math.Max(0, Up - Quorum);
}
