using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>One vacancy of one election, and the stage that it has reached.</summary>
internal sealed class WatchedVacancy
{
    /// <summary>An approved drain opens requests and approves them itself, well within this time.</summary>
    private static readonly TimeSpan PlannedRequestDelay = TimeSpan.FromSeconds(5);

    private readonly TimeSpan _delay;

    /// <summary>When this member will have seen the vacancy for the whole delay.</summary>
    private readonly TimeSpan _lastingAt;

    /// <summary>The stage without a request. A vacancy returns to it after a rejection, but it is reported only once.</summary>
    private readonly VacancyStage _withoutRequest;

    public WatchedVacancy(ElectionState election, string subject, TimeSpan delay, TimeSpan now)
    {
        _delay = delay;
        _lastingAt = now + delay;
        _withoutRequest = new VacancyStage(this, Alert.NobodyLeads, election) { DueAt = _lastingAt };
        Subject = subject;
        Stage = _withoutRequest;
    }

    /// <summary>What alerts report on: the election's partition set or group, or else the election itself.</summary>
    public string Subject { get; }

    public VacancyStage Stage { get; private set; }

    /// <summary>Whether the election has had a leader since, or was removed.</summary>
    public bool IsOver { get; set; }

    /// <summary>Whether the election is still in this vacancy. A leadership can begin and end between two evaluations.</summary>
    public bool ContinuesIn(ElectionState election) =>
        election.IsVacant && election.Term == Stage.Election.Term && election.Since == Stage.Election.Since;

    public void Update(ElectionState election, TimeSpan now)
    {
        if (election.Request is not { } request)
        {
            // The next request usually follows a rejection at once, so a vacancy that was reported already waits again.
            if (Stage != _withoutRequest && Stage.IsCovered)
            {
                _withoutRequest.DueAt = now + _delay;
            }

            Stage = _withoutRequest;
        }
        else if (Stage.Event != EventOf(request) || Stage.Election.Request?.Number != request.Number)
        {
            Stage = new VacancyStage(this, EventOf(request), election) { DueAt = RequestDueAt(election, now) };
        }

        Stage.Election = election;
    }

    private static string EventOf(PromotionRequest request) => request.IsEscalated ? Alert.RequestEscalated : Alert.RequestOpened;

    private TimeSpan RequestDueAt(ElectionState election, TimeSpan now) => election switch
    {
        // Replicas leave a deleted key at different moments, and the request disappears with the last one. Only the recorded reason
        // distinguishes a leave from other handovers.
        { Cause: VacancyCause.HandedOver } when ReleaseReasons.IsLeave(election.Reason) => _lastingAt,
        { Cause: VacancyCause.HandedOver or VacancyCause.Operator, Request.IsEscalated: false } => now + PlannedRequestDelay,
        _ => now,
    };
}
