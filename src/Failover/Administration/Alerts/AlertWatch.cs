using System.Security.Cryptography;
using System.Text;
using Failover.Configuration;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;

namespace Failover.Administration;

/// <summary>
/// Decides which alerts about leaders this member sends. While it has a session, <see cref="VacancyAlertWatch"/> decides. Without a
/// session it cannot rely on a coordinator, so it reports the outage itself. The usual cause is a lost majority, which names the alert.
/// A coordinator that cannot commit sends the same alert, because no vacancy is recorded then, although heartbeats keep sessions alive.
/// </summary>
internal sealed class AlertWatch(TimeSpan delay)
{
    /// <summary>How long the current coordinator has to send a due alert before other members assume that it was sent.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    private readonly VacancyAlertWatch _vacancies = new(delay);

    /// <summary>The problem that this member has now, or null. Its delay restarts if another problem replaces it.</summary>
    private MajorityLoss? _loss;

    /// <summary>The problem whose alert is open, or null. It also covers any problem that follows without a recovery.</summary>
    private MajorityLoss? _reportedLoss;

    private string? _reportedAbandonment;

    private enum Symptom
    {
        NoSession,
        NoCommit,
    }

    /// <inheritdoc cref="ClusterSettings.MaxStopTime"/>
    public TimeSpan MaxStopTime { get; init; }

    /// <summary>Returns <see cref="Storage.DiskWatch.Problem"/>, or null if this member has no data directory.</summary>
    public Func<string?> FindDiskProblem { get; init; } = () => null;

    /// <summary>Returns <see cref="Raft.IReplicatedLog.HasUnappliedEntry"/>.</summary>
    public Func<bool> HasUnappliedEntry { get; init; } = () => false;

    /// <summary>
    /// Returns the alerts to send at this monotonic time. For the abandonment, see <see cref="ClusterFeed.Abandonment"/>.
    /// </summary>
    public IReadOnlyList<Alert> Evaluate(
        ClusterStatus status, ClusterState state, TimeSpan now, string? abandonment = null, bool isStopping = false)
    {
        if (abandonment is not null)
        {
            return ReportAbandonment(status, abandonment);
        }

        // Without a session the local state is stale, so it must not raise or resolve any other alert.
        if (!status.HasSession)
        {
            _vacancies.ForgetCoordinator();
            TrackMissingSession(status, now, isStopping);
            return ReportLoss(status, now);
        }

        var hasUnappliedEntry = HasUnappliedEntry();
        TrackCommits(status, hasUnappliedEntry, now);
        return [.. ResolveLoss(status, hasUnappliedEntry), .. ReportLoss(status, now), .. _vacancies.Evaluate(status, state, now)];
    }

    private Alert[] ReportAbandonment(ClusterStatus status, string abandonment)
    {
        if (abandonment == _reportedAbandonment)
        {
            return [];
        }

        _reportedAbandonment = abandonment;

        // The text names the recovery's term floor, so its hash is the same after a restart, and differs for another recovery.
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(abandonment)), 0, 4);
        var id = $"{status.ClusterId}/{status.Member}-abandoned-{hash}";
        return [new Alert(id, Alert.HistoryAbandoned, status.ClusterId, null, status.Member, AlertText.WithoutMarkup(abandonment))];
    }

    private void TrackMissingSession(ClusterStatus status, TimeSpan now, bool isStopping)
    {
        if (_loss is not { Symptom: Symptom.NoSession })
        {
            // A stopping member ends its own session before the other hosted services stop. That is a problem only if the shutdown hangs.
            var dueAt = now + (isStopping && MaxStopTime > delay ? MaxStopTime : delay);
            _loss = new MajorityLoss(Symptom.NoSession, status.Index, dueAt);
        }
    }

    /// <summary>A busy coordinator may always have an unapplied entry, so each applied entry restarts the delay.</summary>
    private void TrackCommits(ClusterStatus status, bool hasUnappliedEntry, TimeSpan now)
    {
        if (!hasUnappliedEntry || status.Coordinator != status.Member)
        {
            _loss = null;
        }
        else if (_loss is not { Symptom: Symptom.NoCommit } || _loss.Index != status.Index)
        {
            _loss = new MajorityLoss(Symptom.NoCommit, status.Index, now + delay);
        }
    }

    private Alert[] ReportLoss(ClusterStatus status, TimeSpan now)
    {
        if (_reportedLoss is not null || _loss is not { } loss || now < loss.DueAt)
        {
            return [];
        }

        _reportedLoss = loss;
        var (problem, advice) = loss.Symptom == Symptom.NoSession
            ? ("has had no session", "Check its log, and whether a majority of the voters is available.")
            : ("has been unable to commit changes",
                "No leader can be replaced meanwhile. Check that all voters are running, and their logs for a hung disk (event 4020).");
        var text = $"{status.Member} {problem} in cluster {status.ClusterId} for {AlertText.AtLeast(delay)}";
        if (FindDiskProblem() is { } disk)
        {
            text += $", and {AlertText.QuoteError(disk)}";
        }

        var detail = status.Outage is { } outage ? AlertText.QuoteError(outage) : advice;
        return [new Alert(loss.IdIn(status.ClusterId), Alert.NoMajority, status.ClusterId, null, status.Member, $"{text}. {detail}")];
    }

    /// <summary>A coordinator keeps its session for a moment after it has lost its role, so that loss is no recovery.</summary>
    private Alert[] ResolveLoss(ClusterStatus status, bool hasUnappliedEntry)
    {
        if (_reportedLoss is not { } loss || (hasUnappliedEntry && status.Index == loss.Index))
        {
            return [];
        }

        _reportedLoss = null;
        var id = loss.IdIn(status.ClusterId);
        var text = loss.Symptom == Symptom.NoSession
            ? $"{status.Member} has a session in cluster {status.ClusterId} again."
            : $"Cluster {status.ClusterId} can commit changes again.";
        return [new Alert($"{id}-over", Alert.MajorityAgain, status.ClusterId, null, status.Member, text) { Ends = [id] }];
    }

    private sealed record MajorityLoss(Symptom Symptom, long Index, TimeSpan DueAt)
    {
        /// <summary>This member applies nothing during the outage, so its index identifies the outage.</summary>
        public string IdIn(string cluster) => $"{cluster}/no-majority-after-{Index}";
    }
}
