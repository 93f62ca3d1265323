namespace Failover.Leaderships;

/// <summary>The exception that failed a leader service. A repeat of another election's exception is counted instead of logged.</summary>
internal sealed record ServiceFailure(Exception Error, bool IsRepeat);
