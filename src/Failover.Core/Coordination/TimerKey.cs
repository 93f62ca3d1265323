using Failover.Elections;

namespace Failover.Coordination;

/// <summary>Identifies a timer. The subject is a member or a command key, and the number is a term or a request number.</summary>
internal readonly record struct TimerKey(TimerKind Kind, string Election, string? Subject = null, long Number = 0, int Revision = 0)
{
    public static TimerKey FirstLeader(ElectionState election) => new(TimerKind.FirstLeader, election.Name);

    public static TimerKey Quarantine(ElectionState election, Quarantine quarantine) =>
        new(TimerKind.Quarantine, election.Name, quarantine.Member, quarantine.Term);

    public static TimerKey Pause(ElectionState election, Pause pause) => new(TimerKind.Pause, election.Name, pause.By.Key);

    public static TimerKey CountedPromotion(ElectionState election, long term) =>
        new(TimerKind.CountedPromotion, election.Name, Number: term);

    public static TimerKey HandOver(ElectionState election, HandOver handOver) => new(TimerKind.HandOver, election.Name, handOver.By.Key);

    public static TimerKey ForcedRelease(ElectionState election, HandOver handOver) =>
        new(TimerKind.ForcedRelease, election.Name, handOver.By.Key);

    public static TimerKey Request(ElectionState election, PromotionRequest request) =>
        new(TimerKind.Request, election.Name, Number: request.Number, Revision: election.PolicyRevision);

    public static TimerKey RequestRevision(ElectionState election, PromotionRequest request) =>
        new(TimerKind.RequestRevision, election.Name, Number: request.Number, Revision: request.Revision);

    /// <summary>Whether the timer's subject still exists in the election.</summary>
    public bool IsAbout(ElectionState election) => Kind switch
    {
        TimerKind.FirstLeader => election.Term == 0,
        TimerKind.Quarantine => election.Quarantined.GetValueOrDefault(Subject!)?.Term == Number,
        TimerKind.Pause => election.Pause?.By.Key == Subject,
        TimerKind.CountedPromotion => election.RecentTerms.Contains(Number),
        TimerKind.HandOver or TimerKind.ForcedRelease => election.HandOver?.By.Key == Subject,
        TimerKind.Request => election.Request?.Number == Number && election.PolicyRevision == Revision,
        TimerKind.RequestRevision => election.Request?.Number == Number && election.Request.Revision == Revision,
        _ => false,
    };
}
