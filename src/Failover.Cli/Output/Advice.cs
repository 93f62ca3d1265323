namespace Failover.Cli.Output;

/// <summary>Splits a suggested next step into its prose and its trailing command line, which must not be wrapped.</summary>
internal static class Advice
{
    private const string Prefix = "failover ";

    public static Piece[] PiecesOf(string next)
    {
        var start = next.StartsWith(Prefix, StringComparison.Ordinal) ? 0 : next.IndexOf($": {Prefix}", StringComparison.Ordinal) + 2;
        return start == 1 ? [next] : [next[..start], new Piece(next[start..]) { IsUnbreakable = true }];
    }
}
