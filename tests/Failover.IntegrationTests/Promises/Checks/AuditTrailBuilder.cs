using Failover.Audit;

namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Writes the audit trail of one election by hand, with a record per second.</summary>
internal sealed class AuditTrailBuilder(string election)
{
    private readonly List<AuditRecord> _records = [];
    private long _term;

    public AuditLedger Ledger => new(_records);

    /// <summary>The time of the latest record.</summary>
    public DateTimeOffset Now => DateTimeOffset.UnixEpoch.AddSeconds(_records.Count);

    /// <summary>Adds the approvals of all operators, and the promotion in the name of the last.</summary>
    public AuditTrailBuilder Promote(string member, params Consent[] approvers)
    {
        foreach (var approver in approvers)
        {
            Add("request-approved", member, approver);
        }

        _term++;
        return Add("promoted", member, approvers.LastOrDefault());
    }

    public AuditTrailBuilder Vacate(VacancyCause cause) => Add("vacated", "n1", cause: cause);

    public AuditTrailBuilder Resign(Consent by) => Add("resignation-began", by: by).Vacate(VacancyCause.Operator);

    public AuditTrailBuilder Add(string verb, string? member = null, Consent? by = null, VacancyCause? cause = null)
    {
        _records.Add(new AuditRecord
        {
            Number = _records.Count + 1,
            Index = _records.Count + 1,
            RaftTerm = 1,
            At = Now.AddSeconds(1),
            Coordinator = "n1",
            Verb = verb,
            Election = election,
            Member = member is null ? null : $"{member}#1",
            Term = _term,
            Cause = cause,
            Actor = by?.Actor,
            Reason = by?.Reason,
        });
        return this;
    }
}
