using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Decides when a voter reports that its own certificate is about to expire, and that it was renewed. Non-voting members report nothing,
/// because hundreds of them can share one certificate.
/// </summary>
internal sealed class CertificateAlertWatch
{
    private readonly List<string> _openIds = [];
    private DateTimeOffset? _reportedEnd;

    /// <summary>Returns the alerts to send at this wall-clock time. It needs neither a session nor a coordinator.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, DateTimeOffset now)
    {
        // A new certificate with the same end resolves nothing: its CA is what expires.
        if (status is not { CertificateBegins: { } begin, CertificateExpires: { } end } || end == _reportedEnd)
        {
            return [];
        }

        if (CertificateLife.IsUrgent(begin, end, now))
        {
            return status.Members.Any(member => member.Name == status.Member && !member.IsJoined) ? [Report(status, end, now)] : [];
        }

        return _openIds.Count > 0 ? [Resolve(status, end)] : [];
    }

    private static string NameOf(ClusterStatus status) => $"{status.Member} in cluster {status.ClusterId}";

    private Alert Report(ClusterStatus status, DateTimeOffset end, DateTimeOffset now)
    {
        var id = $"{status.ClusterId}/{status.Member}-certificate-{end.ToUnixTimeSeconds()}";
        _openIds.Add(id);
        _reportedEnd = end;
        var text = CertificateText.Describe(NameOf(status), end, now);
        return new Alert(id, Alert.CertificateExpiring, status.ClusterId, null, status.Member, text);
    }

    private Alert Resolve(ClusterStatus status, DateTimeOffset end)
    {
        string[] ids = [.. _openIds];
        _openIds.Clear();
        _reportedEnd = null;
        var text = $"The certificate of {NameOf(status)} was renewed, and is valid until {CertificateText.Date(end)}.";
        return new Alert($"{ids[^1]}-over", Alert.CertificateRenewed, status.ClusterId, null, status.Member, text) { Ends = ids };
    }
}
