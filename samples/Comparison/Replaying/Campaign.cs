namespace Comparison.Replaying;

/// <summary>One member's attempt to be elected: an optional pre-vote, and then a vote.</summary>
/// <param name="began">Its first event.</param>
/// <param name="round">Its number among the campaigns of all members.</param>
internal sealed class Campaign(MemberEvent began, int round)
{
    /// <summary>A busy machine needs many rounds, and a member without a majority campaigns ten times a second.</summary>
    private const int MaxFailuresShown = 2;

    /// <summary>The first reason that a voter gave for a denial, or null.</summary>
    private string? _denial;

    public MemberEvent Began { get; } = began;

    public int Round { get; } = round;

    /// <summary>The outcome of its last round, or null if that had not ended.</summary>
    public string? Outcome { get; private set; }

    /// <summary>The Raft term in which the member took office, or null.</summary>
    public long? WonTerm { get; private set; }

    /// <summary>Whether it only counts towards a summary, instead of being shown step by step.</summary>
    public bool IsFolded { get; private set; }

    /// <summary>Whether the replay is within one of its rounds. Answers that arrive after the result are not shown.</summary>
    public bool IsCounting { get; set; }

    /// <summary>The votes that the replay has shown so far.</summary>
    public ReplayFrame.Count? Votes { get; set; }

    /// <summary>Returns the campaigns in order. Of those that failed, only the first with each reason is shown, up to a limit.</summary>
    public static List<Campaign> FindAll(IEnumerable<MemberEvent> events)
    {
        List<Campaign> all = [];
        Dictionary<string, Campaign> latest = [];
        foreach (var step in events)
        {
            if (step.Step == RaftStep.CampaignBegan)
            {
                all.Add(latest[step.Member] = new Campaign(step, all.Count + 1));
            }

            latest.GetValueOrDefault(step.Member)?.Observe(step);
        }

        HashSet<(string? Outcome, string? Denial)> shown = [];
        foreach (var failed in all.Where(campaign => campaign.WonTerm is null))
        {
            failed.IsFolded = shown.Count == MaxFailuresShown || !shown.Add((failed.Outcome, failed._denial));
        }

        return all;
    }

    private void Observe(MemberEvent step)
    {
        switch (step.Step)
        {
            case RaftStep.Answered when step["Result"] is not ("Granted" or "Unreachable" or "NoResponse"):
                _denial ??= step["Result"];
                break;
            case RaftStep.RoundEnded:
                Outcome = step["Outcome"];
                break;
            case RaftStep.Elected:
                WonTerm = step.RaftTerm;
                break;
        }
    }
}
