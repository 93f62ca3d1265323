using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Decides when this member reports that its own audit file has stopped for lack of space, and that it has resumed.</summary>
internal sealed class AuditFileAlertWatch
{
    private bool _isReported;

    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, AuditShortage? shortage)
    {
        var isStopped = shortage is not null;
        if (isStopped == _isReported)
        {
            return [];
        }

        _isReported = isStopped;
        var id = $"{status.ClusterId}/{status.Member}-audit-file-stopped";
        var subject = $"The audit file of {status.Member} in cluster {status.ClusterId}";
        if (shortage is null)
        {
            var resumed = $"{subject} is being written again.";
            return [new Alert($"{id}-over", Alert.AuditFileResumed, status.ClusterId, null, status.Member, resumed) { Ends = [id] }];
        }

        var text = $"{subject} is no longer written. {AlertText.WithoutMarkup(SafeText.Of(shortage.Describe()))}";
        return [new Alert(id, Alert.AuditFileStopped, status.ClusterId, null, status.Member, text)];
    }
}
