using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Failover.Elections;

/// <summary>Identifies one history of a cluster: a bootstrap starts the first, and each recovery branches off another.</summary>
/// <remarks>
/// <see cref="ClusterState.Origin"/> stores the whole ancestry as a path, <c>bootstrap/floor-id/floor-id</c>. Stored snapshots hold the
/// origin as one string in every format. This value is its fixed-size digest, which fits a handshake.
/// </remarks>
/// <param name="Root">A hash of the bootstrap's id. Histories are related if they share it.</param>
/// <param name="Floor">The term floor of the latest recovery, or 0 if the origin records none.</param>
/// <param name="Id">A hash of the whole origin.</param>
internal readonly record struct ClusterHistory(long Root, long Floor, long Id)
{
    private const char Separator = '/';

    /// <summary>Returns the history of an origin, or null for a state that has none yet.</summary>
    public static ClusterHistory? Of(string? origin)
    {
        if (origin is null)
        {
            return null;
        }

        var steps = origin.Split(Separator);
        var floor = steps is [_, .., var last]
            && long.TryParse(last.Split('-')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var parsed)
            ? parsed
            : 0;
        return new ClusterHistory(Hash(steps[0]), floor, Hash(origin));
    }

    /// <summary>Returns the origin of a recovered history, from its parent's origin, its lowest term and a random id.</summary>
    public static string Branch(string? parent, long floor, string id) =>
        string.Create(CultureInfo.InvariantCulture, $"{parent ?? id}{Separator}{floor}-{id}");

    /// <summary>Whether one history is an ancestor, a descendant or a sibling of the other, or both are the same.</summary>
    public bool IsRelatedTo(ClusterHistory other) => Root == other.Root;

    /// <summary>Whether this history replaces a related one. The id breaks a tie, so that both sides reach the same result.</summary>
    public bool Supersedes(ClusterHistory other) => IsRelatedTo(other) && (Floor, Id).CompareTo((other.Floor, other.Id)) > 0;

    /// <summary>Members work together only within one history.</summary>
    public HistoryVerdict Compare(ClusterHistory peer)
    {
        if (this == peer)
        {
            return HistoryVerdict.Compatible;
        }

        if (!IsRelatedTo(peer))
        {
            return HistoryVerdict.Unrelated;
        }

        return Supersedes(peer) ? HistoryVerdict.Older : HistoryVerdict.Newer;
    }

    private static long Hash(string text) => BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
