using System.Globalization;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>An instant at which a member held the leadership, bounded by two readings of the machine's monotonic clock.</summary>
internal sealed record HeldTime(string Member, string Election, long Term, long Before, long After)
{
    public static HeldTime Parse(string member, string line)
    {
        var words = line.Split(' ');
        return new HeldTime(member, words[1], Number(words[2]), Number(words[3]), Number(words[4]));
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
