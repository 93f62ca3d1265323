using System.Text.Json.Serialization;

namespace Failover.Hosting.Alerts;

/// <summary>One event that a person should know of, as receivers get it.</summary>
/// <param name="Id">
/// Stays the same when the event is told again, by whichever member: receivers can tell that they know it. No other event ever has it.
/// </param>
/// <param name="Event">What happened, for programs.</param>
/// <param name="Cluster">The cluster.</param>
/// <param name="Election">The election, or null when it is about the cluster.</param>
/// <param name="Member">Who tells it.</param>
/// <param name="Text">What happened, for people: one line.</param>
internal sealed record Alert(string Id, string Event, string Cluster, string? Election, string Member, string Text)
{
    public const string RequestOpened = "request-opened";
    public const string RequestEscalated = "request-escalated";
    public const string NobodyLeads = "nobody-leads";
    public const string NoMajority = "no-majority";
    public const string HistoryAbandoned = "history-abandoned";
    public const string LeadsAgain = "leads-again";
    public const string MajorityAgain = "majority-again";
    public const string Test = "test";

    /// <summary>The ids of the alerts that are over with this event, so that a pager can close them; null where it ends none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Ends { get; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(Alert))]
internal sealed partial class AlertJson : JsonSerializerContext;
