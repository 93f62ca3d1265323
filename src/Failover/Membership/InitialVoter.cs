using System.Net;
using Failover.Configuration;
using Failover.Elections;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Lets a voter of the initial voter set keep its vote when its settings change from <c>Members</c> to <c>Join</c>. Its data directory
/// stores the names of that set but no addresses, so those come from <c>Join</c> or from <see cref="VoterLocator"/>.
/// </summary>
internal static class InitialVoter
{
    /// <summary>Returns the settings of a voter if the data directory holds such a vote, and otherwise the given settings.</summary>
    /// <exception cref="DataDirectoryException">A recovery is requested, but the voters that it must probe have no address.</exception>
    public static ClusterSettings Apply(ClusterSettings settings)
    {
        var files = new DirectoryFiles(settings.DataDirectory);
        if (!settings.StartsAsNonVoter || !settings.CanVote || ReadVoters(files, settings) is not { } names)
        {
            return settings;
        }

        var join = settings.InitialVoters.Join;
        var addresses = names.ToDictionary(name => name, name => FindAddress(settings, name), StringComparer.Ordinal);
        if (names.Length == 1 && !join.All(addresses[settings.Self].Equals))
        {
            // Using this vote could start a second leader next to the cluster that Join points to.
            return settings with
            {
                Advice =
                [
                    .. settings.Advice,
                    $"The data directory {files.Root} holds a cluster in which {settings.Self} is the only voter, but Join lists other " +
                    "addresses, so this member joins those as a non-voting member. To continue the stored cluster, replace Join " +
                    $"with Members:{settings.Self}.",
                ],
            };
        }

        if (File.Exists(files.Recover) && addresses.ContainsValue(VoterConfiguration.UnknownAddress))
        {
            throw new DataDirectoryException(
                files.Root,
                files.Recover,
                $"Recovery must probe the other voters, but their addresses are unknown. List {string.Join(", ", names)} in Members, " +
                "or in Join as NAME=HOST:PORT, and start this member again.");
        }

        return settings with { InitialVoters = new VoterConfiguration(addresses) { Join = join } };
    }

    private static EndPoint FindAddress(ClusterSettings settings, string member) =>
        (member == settings.Self ? settings.ClusterAddress : null)
        ?? settings.InitialVoters.Members.GetValueOrDefault(member)
        ?? settings.InitialVoters.Join.FirstOrDefault(address => VoterAddress.IsNamedAfter(EndPointText.Format(address), member))
        ?? (member == settings.Self ? settings.InitialVoters.Join.FirstOrDefault(address => address.Equals(settings.ListenEndPoint)) : null)
        ?? VoterConfiguration.UnknownAddress;

    /// <summary>
    /// The initial voters, if this member has taken part in a Raft election with them and has adopted no later voter set.
    /// </summary>
    private static string[]? ReadVoters(DirectoryFiles files, ClusterSettings settings)
    {
        try
        {
            return !File.Exists(files.Voters)
                && File.Exists(files.Record)
                && CheckedFile.Read(files.Record, ConsensusJson.Default.MemberRecord) is { RaftTerm: > 0 } record
                && (record.ClusterId, record.Member) == (settings.ClusterId, settings.Self)
                ? record.Members
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Opening the directory reports the cause.
            return null;
        }
    }
}
