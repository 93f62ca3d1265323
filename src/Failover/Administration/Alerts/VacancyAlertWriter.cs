using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Writes the alerts and resolutions of one evaluation of <see cref="VacancyAlertWatch"/>.</summary>
internal sealed class VacancyAlertWriter(ClusterStatus status, ClusterState state, TimeSpan delay)
{
    private const int MaxCauses = 3;

    /// <summary>Limits the actor and the reason of a pause, because chat services limit the length of a message.</summary>
    private const int MaxPauseLength = 200;

    /// <summary>Built on first use, because it maps every election, and most evaluations send nothing.</summary>
    private readonly Lazy<Dictionary<string, PartitionSetStatus>> _sets =
        new(() => ElectionSets.SummarizeAll(status.Elections).ToDictionary(set => set.Name));

    public Alert CreateAlert(VacancyNotice notice)
    {
        var first = notice.Stages[0];
        string[] voters = [.. status.Members.Where(member => !member.IsJoined).Select(member => member.Name)];
        ElectionStatus[] elections =
            [.. notice.Stages.Select(stage => ElectionStatusMapping.Of(state, stage.Election, status.KeySourceProblems, voters))];
        var advice = DescribeRejections(elections) + AdviseOnCandidates(notice.Subject, elections) + DescribeOperators(elections)
            + (AdviseOnObstacle(elections) ?? AdviseOnNextStep(notice.Subject, elections));
        if (!notice.IsBatch)
        {
            return Create(notice.Id, first.Event, notice.Subject, DescribeElection(elections[0]) + advice);
        }

        var text = $"{DescribeSet(notice.Subject)} {DescribeBatch(first.Event, elections)}{advice}";
        return Create(notice.Id, first.Event, notice.Subject, text) with
        {
            Count = notice.Stages.Count,
            Elections = [.. notice.Stages.Take(Alert.MaxListed).Select(stage => stage.Election.Name)],
        };
    }

    /// <summary>Creates one resolution for notices with the same subject.</summary>
    public Alert CreateResolution(IReadOnlyList<VacancyNotice> ended)
    {
        var first = ended[0];
        var id = $"{first.Id}-over";
        string[] ends = [.. ended.Select(notice => notice.Id)];
        if (!first.IsBatch)
        {
            return Create(id, Alert.LeadsAgain, first.Subject, DescribeEnd(first.Subject)) with { Ends = ends };
        }

        string[] elections = [.. ended.SelectMany(notice => notice.Elections).Distinct().Order(StringComparer.Ordinal)];
        return Create(id, Alert.LeadsAgain, first.Subject, DescribeEndInSet(first.Subject, elections)) with
        {
            Count = elections.Length,
            Elections = [.. elections.Take(Alert.MaxListed)],
            Ends = ends,
        };
    }

    private Alert Create(string id, string alertEvent, string subject, string text) =>
        new(id, alertEvent, status.ClusterId, subject, status.Member, text);

    private string DescribeElection(ElectionStatus election)
    {
        // The names of these two causes do not distinguish a shutdown from a drain, or a resignation from a member's removal.
        var cause = election.Cause is VacancyCause.HandedOver or VacancyCause.Operator
            ? VacancySummary.DescribeLastLeader(election, VacancySummary.DrainedMembers(status))
            : VacancyText.WhileVacant(election.Cause);
        if (election.Request is not { } request)
        {
            return $"{election.Name} has had no leader for {AlertText.AtLeast(delay)} ({cause}).";
        }

        if (HasOnlyRejected(election))
        {
            return $"{election.Name} has no leader ({cause}), and promotion request {request.Number} proposes no candidate.";
        }

        if (!CanBeApproved(election))
        {
            return $"{election.Name} has no leader ({cause}). " +
                $"No candidate is eligible, so promotion request {request.Number} cannot be approved yet.";
        }

        var candidate = $"{request.Candidate?.Member} is proposed{ApprovalText.FailureSuffix(request)}";
        return request.IsEscalated
            ? $"{election.Name} has no leader ({cause}), and promotion request {request.Number} is still undecided: {candidate}."
            : $"{election.Name} has no leader ({cause}). Promotion request {request.Number} is awaiting approval: {candidate}.";
    }

    private string DescribeSet(string name) =>
        _sets.Value.TryGetValue(name, out var set) ? $"{name}: {set.Led} of {set.Count} led." : $"{name} has no elections any longer.";

    private string DescribeBatch(string alertEvent, ElectionStatus[] elections)
    {
        var count = CountText.Of(elections.Length, elections[0].Group is null ? "partition" : "election");
        var problem = alertEvent switch
        {
            Alert.NobodyLeads => $"No leader for {AlertText.AtLeast(delay)} in {count}",
            _ when elections.All(LacksCandidate) => $"No candidate is eligible, so promotion cannot be approved yet for {count}",
            _ when !elections.Any(CanBeApproved) => $"No candidate is proposed for {count}",
            Alert.RequestEscalated => $"Promotion is still undecided for {count}",
            _ => $"Promotion is awaiting approval for {count}",
        };
        return $"{problem} ({DescribeCauses(elections)}): {AlertText.List([.. elections.Select(election => election.Name)])}.";
    }

    private string DescribeCauses(ElectionStatus[] elections)
    {
        var drained = VacancySummary.DrainedMembers(status);
        string[] causes = [.. elections.Select(Describe).Distinct()];
        return string.Join("; ", causes.Take(MaxCauses)) + (causes.Length > MaxCauses ? $"; {causes.Length - MaxCauses} more" : "");

        string Describe(ElectionStatus election) =>
            election.AwaitsKeySource ? "the key source is failing" : VacancySummary.DescribeLastLeader(election, drained);
    }

    private static bool CanBeApproved(ElectionStatus election) => election is { Request.Candidate: not null, AwaitsKeySource: false };

    private static bool HasOnlyRejected(ElectionStatus election) => RejectionAdvice.Of(election) is not null;

    private static bool LacksCandidate(ElectionStatus election) =>
        election.Request is not null && !CanBeApproved(election) && !HasOnlyRejected(election);

    /// <summary>Omits the reasons, because operators did not write them for the readers of a chat channel.</summary>
    private static string DescribeRejections(ElectionStatus[] elections)
    {
        ElectionStatus[] rejected = [.. elections.Where(HasOnlyRejected)];
        if (rejected.Length == 0)
        {
            return "";
        }

        return rejected.Length == elections.Length
            ? " Only rejected or timed-out candidates remain."
            : $" Only rejected or timed-out candidates remain in {rejected.Length} of them (see failover explain {rejected[0].Name}).";
    }

    /// <summary>A request is reported once, so its notification must also name the step that follows when it has a candidate.</summary>
    private static string AdviseOnCandidates(string subject, ElectionStatus[] elections)
    {
        ElectionStatus[] blocked = [.. elections.Where(LacksCandidate)];
        if (blocked.Length == 0)
        {
            return "";
        }

        var share = blocked.Length < elections.Length ? $" No candidate is eligible in {blocked.Length} of them." : "";
        var first = blocked.Any(election => election.AwaitsKeySource) ? "wait until the key source works" : ApprovalText.CandidateStep;
        var approve = $"failover approve {SelectionOf(subject, blocked)}";

        // Double quotes would break a script that puts the text into JSON, and a group's pattern already has single ones.
        var step = approve.Contains('\'', StringComparison.Ordinal) ? $"approve ({approve})" : $"run '{approve}'";
        var opening = blocked.Any(CanBeReplaced) ? "First" : "No notification follows when a candidate appears:";
        return $"{share} {opening} {first}, then {step}.";
    }

    /// <summary>Whether the timeout can lead to a new request, which has its own notification.</summary>
    private static bool CanBeReplaced(ElectionStatus election) =>
        election.Policy is { RequestTimeoutMs: not null, OnRequestTimeout: not RequestTimeoutAction.Escalate };

    /// <summary>
    /// Names what must be dealt with before any promotion, or returns null. It refers to the error of a failed service without quoting it,
    /// because its message may contain a secret.
    /// </summary>
    private static string? AdviseOnObstacle(ElectionStatus[] elections)
    {
        if (Array.Find(elections, election => election.AwaitsKeySource) is { } unjoined)
        {
            return $" Fix the key source first. To see where it fails, run: failover explain {unjoined.Name}";
        }

        if (Array.Find(elections, election => election.ServiceKeepsFailing) is { } repeated)
        {
            return $" The service keeps failing, so fix its error first: failover explain {repeated.Name}";
        }

        if (Array.Find(elections, election => election.Cause == VacancyCause.ServiceFailed) is { } failed)
        {
            return $" To see the error, run: failover explain {failed.Name}";
        }

        // A paused request must not displace the advice for those that can be approved.
        var hasApprovable = elections.Any(election => election.Pause is null && CanBeApproved(election));
        var paused = Array.Find(elections, election => election.Pause is not null && (election.Request is null || !hasApprovable));
        if (paused is { Pause: { } pause })
        {
            return $" {AlertText.NameOf(paused.Name)} is {DescribePause(pause)}. To end the pause, run: failover resume {paused.Name}";
        }

        return elections.All(election => election.Request is null && election.Candidates.All(candidate => candidate.Session is null))
            ? " No candidate is connected. Start a replica, or check the log of one that is running. " +
                $"For details, run: failover explain {elections[0].Name}"
            : null;
    }

    private static string AdviseOnNextStep(string subject, ElectionStatus[] elections)
    {
        ElectionStatus[] approvable = [.. elections.Where(election => election.Pause is null && CanBeApproved(election))];
        if (approvable.Length == 0)
        {
            return $" To see why, run: failover explain {elections[0].Name}";
        }

        var candidate = ApprovalChoice.CandidateOption([.. approvable.Select(election => election.Request!)]);
        return $" To review and decide, run: failover approve {SelectionOf(subject, approvable)}{candidate}";
    }

    private static string DescribeOperators(ElectionStatus[] elections)
    {
        var needed = elections.Max(election => election.Request?.ApprovalsNeeded);
        return needed > 1 ? $" {needed} operators must approve." : "";
    }

    /// <summary>Stays within the subject, because other work may be waiting for a reason that the reader does not know.</summary>
    private static string SelectionOf(string subject, ElectionStatus[] elections)
    {
        if (elections is [var only])
        {
            return only.Name;
        }

        var set = NameSyntax.GroupOf(subject) is null ? subject : $"'{subject}'";
        return VacancySummary.SharedLeader(elections) is { } member ? $"{set} --member {member}" : set;
    }

    private static string DescribePause(Pause pause)
    {
        var text = VacancyText.Of(pause);
        return AlertText.WithoutMarkup(SafeText.Of(text.Length > MaxPauseLength ? $"{text[..MaxPauseLength]}…" : text));
    }

    private string DescribeEnd(string name) => state.Elections.GetValueOrDefault(name) switch
    {
        null => $"Election {name} no longer exists.",
        { Leader: { } leader } election => $"{leader.Member} leads {name} again, in term {election.Term}.",
        _ => $"The reported vacancy of {name} has ended, but another has begun.",
    };

    private string DescribeEndInSet(string name, string[] elections)
    {
        var outcomes = elections.GroupBy(DescribeOutcome).Select(alike => $" {alike.Key}: {AlertText.List([.. alike])}.");
        var others = _sets.Value.TryGetValue(name, out var set) && set.Led < set.Count
            ? " The vacancies of an earlier notification have ended, but others remain."
            : "";
        return $"{DescribeSet(name)}{string.Concat(outcomes)}{others}";
    }

    private string DescribeOutcome(string election) => state.Elections.GetValueOrDefault(election) switch
    {
        null => "Removed",
        { IsVacant: false } => "Led again",
        _ => "Led briefly, and vacant again",
    };
}
