using System.Text.Json.Serialization;

namespace Failover.Administration;

/// <summary>
/// An event that needs an operator's attention, in the form sent to receivers. Its id is derived from the replicated state, so receivers
/// can deduplicate what several members send.
/// </summary>
internal sealed record Alert(string Id, string Event, string Cluster, string? Election, string Member, string Text)
{
    public const string RequestOpened = "request-opened";
    public const string RequestEscalated = "request-escalated";
    public const string NobodyLeads = "nobody-leads";
    public const string NoMajority = "no-majority";
    public const string HistoryAbandoned = "history-abandoned";
    public const string LeadsAgain = "leads-again";
    public const string MajorityAgain = "majority-again";
    public const string VoterDown = "voter-down";
    public const string VoterUp = "voter-up";
    public const string RegistrationRejected = "registration-rejected";
    public const string RegistrationResolved = "registration-resolved";
    public const string KeySourceFailing = "key-source-failing";
    public const string KeySourceResolved = "key-source-resolved";
    public const string KeyListEmpty = "key-list-empty";
    public const string KeyListResolved = "key-list-resolved";
    public const string ServiceFailing = "service-failing";
    public const string ServiceResolved = "service-resolved";
    public const string ServiceStuck = "service-stuck";
    public const string ServiceStuckResolved = "service-stuck-resolved";
    public const string CertificateExpiring = "certificate-expiring";
    public const string CertificateRenewed = "certificate-renewed";
    public const string AuditFileStopped = "audit-file-stopped";
    public const string AuditFileResumed = "audit-file-resumed";
    public const string Test = "test";

    /// <summary>The maximum length of <see cref="Elections"/>, which keeps the body at about 10 KB.</summary>
    public const int MaxListed = 100;

    /// <summary>The voter that the event is about, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Voter { get; init; }

    /// <summary>How many elections of a partition set, a group or the cluster the alert covers; null for any other alert.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Count { get; init; }

    /// <summary>The stored names of the first of those elections, sorted; null for any other alert.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Elections { get; init; }

    /// <summary>The ids of the alerts that this event resolves, so that a pager can close them; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Ends { get; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(Alert))]
internal sealed partial class AlertJson : JsonSerializerContext;
