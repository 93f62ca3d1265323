using System.Collections.Immutable;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>
/// The problems that members report about their key sources. Sends a summary to all members for their status. Not replicated: every renewal
/// repeats a member's problems, so a new coordinator has them at once.
/// </summary>
internal sealed class KeySourceReports(TermContext context)
{
    private const int MaxPerMember = 100;
    private const int MaxListed = 500;

    /// <summary>Applies to each group and kind, so that the replicas of one application cannot displace another's problem.</summary>
    private const int MaxListedAlike = 10;

    private readonly Dictionary<SessionId, KeySourceProblem[]> _problems = [];

    /// <summary>Whether <see cref="_problems"/> has changed since the summary was computed.</summary>
    private bool _hasChanged;

    /// <summary>The earliest time to compute the next summary.</summary>
    private TimeSpan _publishAfter;

    /// <summary>The published summary, oldest problem first. Links compare it by reference.</summary>
    public ImmutableArray<KeySourceProblem> Summary { get; private set; } = [];

    /// <summary>Replaces a session's problems with those of its latest renewal.</summary>
    public void Report(SessionId session, IReadOnlyList<KeySourceProblem>? reported)
    {
        if (reported is null)
        {
            Forget(session);
            return;
        }

        KeySourceProblem[] problems =
        [
            .. reported.Take(MaxPerMember).Where(problem => NameSyntax.IsValid(problem.Group)).Select(problem => problem with
            {
                Member = session.Member,
                ErrorType = problem.ErrorType is { } type ? PlainText.Masked(type) : null,
            }),
        ];
        if (!problems.SequenceEqual(_problems.GetValueOrDefault(session, [])))
        {
            _problems[session] = problems;
            Changed();
        }
    }

    /// <summary>Removes the problems of a session, if it has any.</summary>
    public void Forget(SessionId session)
    {
        if (_problems.Remove(session))
        {
            Changed();
        }
    }

    /// <summary>Sends the summary to the members that lack it. All receive it, so it changes at most once per renewal interval.</summary>
    public void Publish()
    {
        if (_hasChanged && context.Now < _publishAfter)
        {
            context.Wake(_publishAfter);
        }
        else if (_hasChanged)
        {
            (_hasChanged, _publishAfter) = (false, context.Now + context.Settings.Timing.RenewalInterval);
            var summary = Summarize();
            Summary = summary.SequenceEqual(Summary) ? Summary : summary;
        }

        // Zero means that nothing was ever reported, which saves a pass over the links in each decision.
        if (_publishAfter == TimeSpan.Zero)
        {
            return;
        }

        foreach (var link in context.Links.Accepted.Where(link => link.ReadsKeySourceProblems && link.SentKeySourceProblems != Summary))
        {
            link.SentKeySourceProblems = Summary;
            context.Send(link, new SessionMessage.KeySourceProblems(Summary));
        }
    }

    private ImmutableArray<KeySourceProblem> Summarize()
    {
        var oldestFirst = _problems.Values.SelectMany(problems => problems)
            .OrderBy(problem => problem.Since)
            .ThenBy(problem => problem.Member, StringComparer.Ordinal);
        return [.. KeySourceText.Combine(oldestFirst).SelectMany(alike => alike.Take(MaxListedAlike)).Take(MaxListed)];
    }

    private void Changed()
    {
        _hasChanged = true;
        context.Wake(context.Now > _publishAfter ? context.Now : _publishAfter);
    }
}
