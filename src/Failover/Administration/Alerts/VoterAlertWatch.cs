using System.Security.Cryptography;
using System.Text;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Decides when this member reports that a voter is down, and that it is up again. As in <see cref="AlertWatch"/>, every member tracks the
/// outages and the coordinator reports them.
/// </summary>
internal sealed class VoterAlertWatch(TimeSpan delay)
{
    private readonly Dictionary<string, Outage> _outages = new(StringComparer.Ordinal);

    /// <summary>Returns the alerts to send at this monotonic time. All members derive the same ids from the replicated state.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, ClusterState state, TimeSpan now)
    {
        if (status.Voters is not { } voters)
        {
            // This member's view is out of date, which AlertWatch reports.
            return [];
        }

        var isCoordinator = status.Coordinator == status.Member;
        List<Alert> alerts = [];
        foreach (var (voter, outage) in _outages.Where(outage => !voters.Down.Contains(outage.Key)).ToArray())
        {
            _outages.Remove(voter);

            // The sender also resolves its alert, because the current coordinator may have started after it was sent.
            if (outage.IsSent || (isCoordinator && outage.IsDue))
            {
                alerts.Add(CreateResolution(status, voters, voter, outage.Id));
            }
        }

        foreach (var voter in voters.Down)
        {
            var outage = _outages.GetValueOrDefault(voter) ?? (_outages[voter] = new Outage(CreateId(status, state, voter), now + delay));
            outage.IsDue = now >= outage.DueAt;
            if (outage is { IsDue: true, IsReported: false })
            {
                outage.IsSent = isCoordinator;
                outage.IsReported = isCoordinator || now >= outage.DueAt + AlertWatch.Window;
                if (isCoordinator)
                {
                    alerts.Add(CreateAlert(status, voters, voter, outage.Id));
                }
            }
        }

        return alerts;
    }

    /// <summary>The history's hash keeps the id unique after all data directories have been replaced.</summary>
    private static string CreateId(ClusterStatus status, ClusterState state, string voter)
    {
        var history = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(state.Origin ?? "")), 0, 4);
        return $"{status.ClusterId}/{voter}-down-after-session-{state.LastIncarnationOf(voter)}-{history}";
    }

    private Alert CreateAlert(ClusterStatus status, VoterHealth voters, string voter, string id)
    {
        var text = $"Voter {voter} of cluster {status.ClusterId} has been down for {AlertText.AtLeast(delay)}. "
            + VoterText.Risk(voters);
        return new Alert(id, Alert.VoterDown, status.ClusterId, null, status.Member, text) { Voter = voter };
    }

    private static Alert CreateResolution(ClusterStatus status, VoterHealth voters, string voter, string id)
    {
        var change = status.Members.Any(member => member.Name == voter && !member.IsJoined)
            ? $"Voter {voter} of cluster {status.ClusterId} is up again"
            : $"{voter} is no longer a voter of cluster {status.ClusterId}";
        return new Alert($"{id}-over", Alert.VoterUp, status.ClusterId, null, status.Member, $"{change}: {VoterText.Summary(voters)}.")
        {
            Voter = voter,
            Ends = [id],
        };
    }

    private sealed record Outage(string Id, TimeSpan DueAt)
    {
        public bool IsDue { get; set; }

        /// <summary>Whether this member sent the alert, or an earlier coordinator had time to.</summary>
        public bool IsReported { get; set; }

        /// <summary>Whether this member sent the alert.</summary>
        public bool IsSent { get; set; }
    }
}
