using Comparison.Columns;

namespace Comparison.Phones;

/// <summary>One revision of a promotion request to vote on. A new revision needs a new vote.</summary>
internal sealed record Ballot(string Mode, long Request, int Revision)
{
    /// <summary>Returns the ballot for a cluster's open request, or null if there is none.</summary>
    public static Ballot? Of(Column column) =>
        column.State.Request is { } request ? new Ballot(column.Mode.Key, request.Number, request.Revision) : null;
}
