namespace Failover.Configuration;

/// <summary>Counts insertions, deletions, substitutions and adjacent transpositions (optimal string alignment), ignoring case.</summary>
internal static class EditDistance
{
    public static int Between(string one, string other)
    {
        one = one.ToUpperInvariant();
        other = other.ToUpperInvariant();
        var steps = new int[one.Length + 1, other.Length + 1];
        for (var i = 0; i <= one.Length; i++)
        {
            for (var j = 0; j <= other.Length; j++)
            {
                if (i == 0 || j == 0)
                {
                    steps[i, j] = i + j;
                    continue;
                }

                var insertOrDelete = Math.Min(steps[i - 1, j], steps[i, j - 1]) + 1;
                var replace = steps[i - 1, j - 1] + (one[i - 1] == other[j - 1] ? 0 : 1);
                steps[i, j] = Math.Min(insertOrDelete, replace);
                if (i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1])
                {
                    steps[i, j] = Math.Min(steps[i, j], steps[i - 2, j - 2] + 1);
                }
            }
        }

        return steps[one.Length, other.Length];
    }
}
