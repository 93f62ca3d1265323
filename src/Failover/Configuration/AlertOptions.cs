namespace Failover;

/// <summary>Where alerts are sent when a promotion request opens, an election has no leader or a voter is down. Default: none.</summary>
/// <example>
/// <code language="json">
/// "Alerts": { "Webhook": "https://hooks.example/on-call", "NobodyLeadsFor": "00:00:30" }
/// </code>
/// </example>
public sealed class AlertOptions
{
    /// <summary>
    /// A URL that receives each alert as a JSON POST request. The object has a <c>text</c>, and an <c>id</c> that is the same for retries.
    /// Default: none.
    /// </summary>
    public string? Webhook { get; set; }

    /// <summary>
    /// A program that runs for each alert, with the text as its argument and the JSON object on standard input. Exit code 0 means success.
    /// Default: none.
    /// </summary>
    public string? Command { get; set; }

    /// <summary>
    /// How long an election may have no leader, or this member no session, before an alert is sent. Default: 30 s. From 1 s to 1 day.
    /// The coordinator's value is also how long a key source must lack a key that no running member has joined before it is retired.
    /// </summary>
    public TimeSpan NobodyLeadsFor { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a voter may be down before an alert is sent. Default: the value of <see cref="NobodyLeadsFor"/>. From 1 s to 1 day.
    /// </summary>
    public TimeSpan? VoterDownFor { get; set; }

    internal bool IsConfigured => Webhook is not null || Command is not null;
}
