using Failover.Audit;

namespace Failover.Shared;

/// <summary>
/// A deposal is recorded once, under the election of the command, but it ends every leadership of the session. Views of the other
/// elections include that record, so that they show who did it.
/// </summary>
internal static class DeposalRecords
{
    public static bool IsDeposal(AuditRecord record) => record.Verb == AuditVerbs.Deposed;

    /// <summary>Whether the record is a deposal that ends, or has ended, a leadership of that election.</summary>
    public static bool Affects(AuditRecord record, ElectionStatus? election)
    {
        if (!IsDeposal(record) || election is null)
        {
            return false;
        }

        var history = election.History;
        for (var i = 0; i < history.Count; i++)
        {
            var isCurrentOrRemoved = i + 1 < history.Count
                ? history[i + 1].Cause == VacancyCause.Operator
                : election.Leader is not null || election.Cause == VacancyCause.Operator;
            if (isCurrentOrRemoved && history[i].Leader.ToString() == record.Member)
            {
                return true;
            }
        }

        return false;
    }
}
