using Failover.Audit;

namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>What the audit trail has recorded about an election so far.</summary>
internal sealed class ElectionFacts
{
    public bool IsPaused { get; set; }

    public bool HasOperatorPolicy { get; set; }

    /// <summary>The latest promotion, or null for a new election.</summary>
    public RecordedPromotion? Last { get; set; }

    /// <summary>The records since that promotion.</summary>
    public List<AuditRecord> Since { get; } = [];

    /// <summary>The operator's command that ended the latest leadership, or null.</summary>
    public Signature? ReleasedBy { get; set; }

    public VacancyCause? Cause => Since.Find(record => record.Verb == "vacated")?.Cause;

    /// <summary>Why the election must outlast its key, or null.</summary>
    public string? WhyKept => this switch
    {
        { IsPaused: true } => "a pause",
        { HasOperatorPolicy: true } => "an operator's policy",
        { AwaitsOperator: true } => "a rejection, or a request that followed a failure",
        _ => null,
    };

    /// <summary>Whether only an operator's approval or removal may end the vacancy.</summary>
    public bool AwaitsOperator => Has("request-rejected") || (Has("request-opened") && IsFailure(Cause));

    public bool Has(string verb) => Since.Exists(record => record.Verb == verb);

    /// <summary>A leader that resigns or is deposed counts as failed. Only a handover or a graceful shutdown does not.</summary>
    private static bool IsFailure(VacancyCause? cause) => cause is not (null or VacancyCause.HandedOver or VacancyCause.Goodbye);
}
