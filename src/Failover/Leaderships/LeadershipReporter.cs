using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// Logs election changes and records their metrics. Runs as a handler, so that slow loggers and meters delay nothing else.
/// </summary>
internal sealed class LeadershipReporter(FailoverMetrics metrics, ILogger logger) : ILeadershipHandler
{
    /// <inheritdoc />
    public Task OnElectedAsync(Leadership leadership, CancellationToken cancellationToken)
    {
        metrics.LeadershipBegan(leadership.Election);
        logger.Elected(leadership.Election, leadership.Term);
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task OnRevokedAsync(Leadership leadership, CancellationToken cancellationToken)
    {
        metrics.LeadershipEnded(leadership.Election);
        logger.Revoked(leadership.Election, leadership.Term, LogText.Of((leadership as HeldLeadership)?.EndReason));
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task OnLeaderChangedAsync(ElectionSnapshot snapshot, CancellationToken cancellationToken)
    {
        if (snapshot.Leader is { } leader)
        {
            logger.LeaderChanged(snapshot.Election, leader.Member, snapshot.Term);
        }
        else
        {
            logger.BecameVacant(Severity.Of(snapshot.Cause), snapshot.Election, snapshot.Term, snapshot.Cause);
        }

        return Task.CompletedTask;
    }

    /// <summary>Logs one summary for many simultaneous vacancies, and each individual vacancy at debug level.</summary>
    public Task OnOneOfManyVacantAsync(ElectionSnapshot snapshot, ManyVacancies many)
    {
        if (many.TryTake())
        {
            logger.ManyBecameVacant(Severity.Of(many), many.Count, many.Describe());
        }

        logger.BecameVacant(LogLevel.Debug, snapshot.Election, snapshot.Term, snapshot.Cause);
        return Task.CompletedTask;
    }
}
