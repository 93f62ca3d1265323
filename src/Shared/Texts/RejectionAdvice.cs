namespace Failover.Shared;

/// <summary>
/// The advice for a vacancy in which every eligible candidate was rejected, or its request timed out. Such a vacancy lasts until a
/// candidate restarts or operators choose one. The dashboard's <c>rejections.js</c> has the same steps.
/// </summary>
/// <param name="Candidates">The eligible candidates, each with the reason that it is not proposed; at least one.</param>
/// <param name="Request">The open request, which proposes no candidate; or null.</param>
/// <param name="Override">How one operator can decide alone, or null if the policy already allows that.</param>
internal sealed record RejectionAdvice(IReadOnlyList<PassedOver> Candidates, PromotionRequest? Request, ApprovalOverride? Override)
{
    public const string Placeholder = "CANDIDATE";

    private const int MaxNamed = 5;
    private const int MaxReasonLength = 200;

    /// <summary>
    /// The member to name in a command. With several it is <see cref="Placeholder"/>, because only the coordinator knows the ranking,
    /// and only an operator can weigh the rejections. An earlier approval decides, because another choice would split the approvals.
    /// </summary>
    public string Choice
    {
        get
        {
            var approved = Request is null ? null : ApprovalChoice.Offered(Request);
            if (approved is not null && Candidates.Any(candidate => candidate.Session.Member == approved))
            {
                return approved;
            }

            return Candidates is [var only] ? only.Session.Member : Placeholder;
        }
    }

    /// <summary>Names the candidates and their reasons, as a clause.</summary>
    public string Problem => Request is null
        ? $"every candidate was rejected, or its request timed out ({DescribeCandidates()})"
        : $"only rejected or timed-out candidates remain ({DescribeCandidates()}), so request {Request.Number} proposes none";

    /// <summary>The first way to end the vacancy, as a clause.</summary>
    public string Remedy => this switch
    {
        { Request: not null } => "start another replica, or approve a rejected one by name",
        { Override: not null } => "restart a candidate to get a new request",
        _ => "an operator may promote one",
    };

    /// <summary>Returns the advice for an election, or null if it does not apply or the status omits the candidates.</summary>
    public static RejectionAdvice? Of(ElectionStatus election)
    {
        if (election is not { Leader: null, Pause: null, Outage: null, PassedOver.Count: > 0 } || election.Request?.Candidate is not null)
        {
            return null;
        }

        var eligible = election.Candidates.Where(candidate => candidate.Excluded is null).Select(candidate => candidate.Session);
        return FindIfAllRejected(eligible, election.PassedOver) is { } rejected
            ? new(rejected, election.Request, ApprovalOverride.IsNeeded(election.Policy) ? ApprovalOverride.Of(election) : null)
            : null;
    }

    /// <summary>Returns the rejections of the eligible sessions, or null if there is no such session or one was not rejected.</summary>
    public static PassedOver[]? FindIfAllRejected(IEnumerable<Sessions.SessionId?> eligible, IReadOnlyList<PassedOver> passedOver)
    {
        List<PassedOver> rejected = [];
        foreach (var session in eligible)
        {
            if (passedOver.FirstOrDefault(passed => passed.Session == session) is not { } rejection)
            {
                return null;
            }

            rejected.Add(rejection);
        }

        return rejected.Count > 0 ? [.. rejected] : null;
    }

    /// <summary>The lines that follow <see cref="Remedy"/>. A command is at the end of its line, after a colon.</summary>
    /// <param name="arguments">The arguments that select the election in a command.</param>
    /// <param name="ranking">The command that shows the ranking, or null if the ranking follows these lines.</param>
    /// <param name="vacant">The arguments that select only the vacant elections, if <paramref name="arguments"/> selects others.</param>
    public IEnumerable<string> Steps(string arguments, string? ranking, string? vacant = null)
    {
        var promote = $"failover promote {arguments} {Choice} --reason TEXT";
        if (Request is not null)
        {
            var who = Override is null ? "To choose one" : $"To choose one, {Override.Approvals} operators must each run";
            yield return $"{who}: failover approve {arguments} --candidate {Choice} --reason TEXT";
        }
        else if (Override is null)
        {
            yield return $"To choose one: {promote}";
        }
        else
        {
            yield return "A restart also ends that candidate's other leaderships. To keep them, start another replica instead.";
            yield return $"If you can do neither, {Override.Warning}.";
            yield return $"First lower the approvals: {ApprovalOverride.Lower(vacant ?? arguments)}";
            yield return $"Then promote: {promote}";
            foreach (var command in Override.Restore(arguments))
            {
                yield return $"Then restore the policy: {command}";
            }
        }

        if (Choice == Placeholder)
        {
            yield return $"Replace {Placeholder} with a member from the ranking{(ranking is null ? " below." : $": {ranking}")}";
        }
    }

    /// <summary>Names the members that share a reason together.</summary>
    private string DescribeCandidates()
    {
        var reasons = Candidates.Take(MaxNamed)
            .GroupBy(candidate => candidate.Reason, candidate => candidate.Session.Member)
            .Select(members => $"{string.Join(", ", members)}: {PlainText.Shorten(DisplayText.Of(members.Key), MaxReasonLength)}");
        return string.Join("; ", reasons) + (Candidates.Count > MaxNamed ? " …" : "");
    }
}
