using Comparison.Columns;

namespace Comparison.Phones;

/// <summary>One revision of a promotion request to vote on. A new revision needs a new vote.</summary>
internal sealed record Ballot(string Mode, long Request, int Revision)
{
    public static Ballot Of(string mode, OpenRequest request) => new(mode, request.Number, request.Revision);
}
