namespace Failover.AspNetCore.Contracts;

/// <summary>Defines how a command applies to many elections.</summary>
/// <param name="Path">The last segment of the command's routes.</param>
/// <param name="Preconditions">The fields of <see cref="ExpectedElection"/> that the command checks.</param>
/// <param name="Applies">Whether the command applies to a selected election. The others are skipped without an audit record.</param>
/// <param name="ToSingle">
/// Returns the body of the command for one election. The preconditions are null if a selector chose the election.
/// </param>
internal sealed record BulkForm<TBulk, TBody>(
    string Path,
    string[] Preconditions,
    Func<TBulk, ElectionStatus, bool> Applies,
    Func<TBulk, ElectionStatus, ExpectedElection?, TBody> ToSingle)
    where TBulk : BulkBody
    where TBody : CommandBody
{
    /// <summary>Returns the preconditions that bind the command to this state of the election.</summary>
    public ExpectedElection Expect(ElectionStatus election) => new()
    {
        Election = election.Name,
        Request = Preconditions.Contains(BulkForms.Request) ? election.Request?.Number : null,
        Revision = Preconditions.Contains(BulkForms.Revision) ? election.Request?.Revision : null,
        Term = Preconditions.Contains(BulkForms.Term) ? election.Term : null,
        PolicyRevision = Preconditions.Contains(BulkForms.PolicyRevision) ? election.PolicyRevision : null,
    };
}
