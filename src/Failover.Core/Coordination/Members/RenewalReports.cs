using System.Collections.Immutable;
using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>
/// One kind of problem that members report in their renewals. Sends a summary to all members for their status. Not replicated: every
/// renewal repeats a member's problems, so a new coordinator has them at once.
/// </summary>
internal abstract class RenewalReports<TProblem>(TermContext context)
{
    private const int MaxListed = 500;

    private readonly Dictionary<SessionId, TProblem[]> _problems = [];

    /// <summary>Whether <see cref="_problems"/> has changed since the summary was computed.</summary>
    private bool _hasChanged;

    /// <summary>The earliest time to compute the next summary.</summary>
    private TimeSpan _publishAfter;

    /// <summary>The published summary. Links compare it by reference.</summary>
    public ImmutableArray<TProblem> Summary { get; private set; } = [];

    /// <summary>Replaces a session's problems with those of its latest renewal.</summary>
    public void Report(SessionId session, IReadOnlyList<TProblem>? reported)
    {
        if (reported is null)
        {
            Forget(session);
            return;
        }

        TProblem[] problems = [.. Sanitize(session.Member, reported)];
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
            var summary = Summarize(_problems.Values.SelectMany(problems => problems)).Take(MaxListed).ToImmutableArray();
            Summary = summary.SequenceEqual(Summary) ? Summary : summary;
        }

        // Zero means that nothing was ever reported, which saves a pass over the links in each decision.
        if (_publishAfter == TimeSpan.Zero)
        {
            return;
        }

        foreach (var link in context.Links.Accepted)
        {
            if (TakeUpdate(link) is { } update)
            {
                context.Send(link, update);
            }
        }
    }

    /// <summary>Limits what a member has reported, and makes it safe to display.</summary>
    protected abstract IEnumerable<TProblem> Sanitize(string member, IEnumerable<TProblem> reported);

    /// <summary>Selects the problems to publish, the most important first.</summary>
    protected abstract IEnumerable<TProblem> Summarize(IEnumerable<TProblem> problems);

    /// <summary>Returns the summary as a message and marks it as sent. Null if the member has it, or cannot read it.</summary>
    protected abstract SessionMessage? TakeUpdate(Link link);

    private void Changed()
    {
        _hasChanged = true;
        context.Wake(context.Now > _publishAfter ? context.Now : _publishAfter);
    }
}
