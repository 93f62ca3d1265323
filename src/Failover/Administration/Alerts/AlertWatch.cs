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
/// </summary>
internal sealed class AlertWatch(TimeSpan delay)
{
    /// <summary>How long the current coordinator has to send a due alert before other members assume that it was sent.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    private readonly VacancyAlertWatch _vacancies = new(delay);
    private MajorityLoss? _loss;
    private string? _reportedAbandonment;

    /// <inheritdoc cref="ClusterSettings.MaxStopTime"/>
    public TimeSpan MaxStopTime { get; init; }

    /// <summary>Returns <see cref="Storage.DiskWatch.Problem"/>, or null if this member has no data directory.</summary>
    public Func<string?> FindDiskProblem { get; init; } = () => null;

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
            return ReportLoss(status, now, isStopping);
        }

        return [.. ResolveLoss(status), .. _vacancies.Evaluate(status, state, now)];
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

    private Alert[] ReportLoss(ClusterStatus status, TimeSpan now, bool isStopping)
    {
        // A stopping member ends its own session before the other hosted services stop. That is a problem only if the shutdown hangs.
        var dueAt = now + (isStopping && MaxStopTime > delay ? MaxStopTime : delay);

        // This member's log does not advance during the outage, so its index identifies the outage.
        _loss ??= new MajorityLoss($"{status.ClusterId}/no-majority-after-{status.Index}", dueAt, IsSent: false);
        if (_loss.IsSent || now < _loss.DueAt)
        {
            return [];
        }

        _loss = _loss with { IsSent = true };
        var text = $"{status.Member} has had no session in cluster {status.ClusterId} for {AlertText.AtLeast(delay)}";
        if (FindDiskProblem() is { } disk)
        {
            text += $", and {AlertText.QuoteError(disk)}";
        }

        var detail = status.Outage is { } outage
            ? AlertText.QuoteError(outage)
            : "Check its log, and whether a majority of the voters is available.";
        return [new Alert(_loss.Id, Alert.NoMajority, status.ClusterId, null, status.Member, $"{text}. {detail}")];
    }

    private Alert[] ResolveLoss(ClusterStatus status)
    {
        var loss = _loss;
        _loss = null;
        if (loss is not { IsSent: true })
        {
            return [];
        }

        var text = $"{status.Member} has a session in cluster {status.ClusterId} again.";
        return [new Alert($"{loss.Id}-over", Alert.MajorityAgain, status.ClusterId, null, status.Member, text) { Ends = [loss.Id] }];
    }

    private sealed record MajorityLoss(string Id, TimeSpan DueAt, bool IsSent);
}
