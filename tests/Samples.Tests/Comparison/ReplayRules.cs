using Comparison.Experiments;
using Comparison.Replaying;

namespace Samples.Tests.Comparison;

/// <summary>Checks a replay against the rules of Raft, and against the events from which it was built.</summary>
internal static class ReplayRules
{
    /// <summary>A longer replay does not fit into the lesson.</summary>
    private const int MaxSteps = 40;

    public static void Check(Replay replay, IReadOnlyList<MemberEvent> events)
    {
        Assert.InRange(replay.Frames.Count, 1, MaxSteps);
        CheckVotes(replay, events);
        CheckMembers(replay);
        CheckPendingTerms(replay);
        CheckWinningRound(replay);
        CheckSkippedTimers(replay);
        CheckConclusion(replay);
    }

    private static void CheckVotes(Replay replay, IReadOnlyList<MemberEvent> events)
    {
        var counts = replay.Frames.Select(frame => frame.Votes).OfType<ReplayFrame.Count>().Where(count => !count.IsPreVote).ToArray();
        var votes = counts.SelectMany(count => count.Granted, (count, voter) => (count.RaftTerm, Voter: voter, count.Candidate))
            .ToHashSet();

        // Each member has one vote per term, and each term has at most one winner.
        Assert.Distinct(votes.Select(vote => (vote.RaftTerm, vote.Voter)));
        var majorities = counts.Where(count => count.Granted.Count >= count.Needed && count.Granted.Contains(count.Candidate));
        Assert.Distinct(majorities.Select(count => (count.RaftTerm, count.Candidate)).Distinct().Select(won => won.RaftTerm));

        // The replay shows the votes that a candidate received, so compare them with those that the voters logged.
        var given = events.Where(step => step is { Step: RaftStep.Voted, IsPreVote: false } && step["Result"] == "Granted");
        var shown = votes.Where(vote => vote.Voter != vote.Candidate);
        Assert.Empty(shown.Except(given.Select(step => (step.RaftTerm, step.Member, step["Candidate"]))));
        Assert.Contains(events, step => (step.Step, step.Member, step.RaftTerm) == (RaftStep.Elected, replay.Winner, replay.RaftTerm));
        var last = replay.Frames[^1].Votes!;
        Assert.Equal((replay.Winner, replay.RaftTerm), (last.Candidate, last.RaftTerm));
        Assert.True(last.Granted.Count >= last.Needed);
    }

    private static void CheckMembers(Replay replay)
    {
        foreach (var member in replay.Frames.SelectMany(frame => frame.Nodes).GroupBy(node => node.Name))
        {
            Assert.Equal(member.Select(node => node.RaftTerm).Order(), member.Select(node => node.RaftTerm));
        }

        foreach (var frame in replay.Frames)
        {
            if (frame.Text.Contains("is a candidate too", StringComparison.Ordinal))
            {
                Assert.NotEqual("coordinator", frame.Nodes.Single(node => node.Name == frame.Actor).Role);
            }

            Assert.Distinct(frame.Nodes.Where(node => node.Role == "coordinator").Select(node => node.RaftTerm));
            if (frame.Votes is not { IsOwnPending: true } votes || frame.Messages is not [{ Kind: "yes" } vote])
            {
                continue;
            }

            // A voter never appears to be ahead of the candidate that it votes for.
            var (voter, candidate) = (frame.Nodes.Single(node => node.Name == vote.From), frame.Nodes.Single(node => node.Name == vote.To));
            Assert.Equal(votes.RaftTerm, candidate.PendingTerm ?? candidate.RaftTerm);
            if (voter.Log is { } own && candidate.Log is { } other)
            {
                Assert.True((other.RaftTerm, other.Index).CompareTo((own.RaftTerm, own.Index)) >= 0, frame.Title);
            }
        }

        foreach (var frame in replay.Frames.Where(frame => frame.Title.StartsWith("The timer of", StringComparison.Ordinal)))
        {
            Assert.Equal(0, frame.Nodes.Single(node => node.Name == frame.Actor).Timer?.RemainingMs ?? 0);
        }
    }

    /// <summary>A pending Raft term is higher than the stored one.</summary>
    private static void CheckPendingTerms(Replay replay) =>
        Assert.DoesNotContain(replay.Frames.SelectMany(frame => frame.Nodes), node => node.PendingTerm <= node.RaftTerm);

    /// <summary>No summary of failed rounds interrupts the winning one.</summary>
    private static void CheckWinningRound(Replay replay) => Assert.All(
        replay.Frames.SkipWhile(frame => frame.Round != replay.Frames[^1].Round),
        frame => Assert.DoesNotMatch("more rounds? fail", frame.Title));

    /// <summary>A member that detects a crash before its timer has expired is shown to skip the timer.</summary>
    private static void CheckSkippedTimers(Replay replay)
    {
        var detections = replay.Frames.TakeWhile(frame => frame.Round == 0)
            .Where(frame => frame.Title.Contains("detects the crash", StringComparison.Ordinal));
        Assert.All(detections, frame => Assert.True(frame.Nodes.Single(node => node.Name == frame.Actor).SkipsTimer));
    }

    private static void CheckConclusion(Replay replay)
    {
        var titles = string.Join('\n', replay.Frames.Select(frame => frame.Title));
        var conclusion = Conclusion.OfCrash([replay]);
        if (conclusion.Contains("skipped the timer and the pre-vote", StringComparison.Ordinal))
        {
            Assert.DoesNotMatch("The timer of|would you vote", titles);
        }

        if (!conclusion.Contains("waited for a timeout", StringComparison.Ordinal))
        {
            Assert.DoesNotMatch("^(?:(?!detects the crash).)*The timer of", titles.Replace('\n', ' '));
        }
    }
}
