using Failover.Audit;

namespace Failover.Cli.Commands;

/// <summary>Prints the first status in full, and then changes of leaders, coordinator and requests of the selected elections.</summary>
internal sealed class StatusChanges(Call call, SelectorOptions selector, ClusterStatus initial)
{
    private readonly Func<ElectionStatus, bool> _matches = selector.MatcherOf(call);
    private ClusterStatus _shown = initial;

    /// <summary>The elections that match now, or did in the previous status: the change that ends a match is shown too.</summary>
    private Dictionary<string, ElectionStatus> _watched = initial.Elections.Where(selector.MatcherOf(call)).ToDictionary(one => one.Name);

    /// <summary>Records a new status and, unless the output is JSON, prints it.</summary>
    public void Update(ClusterStatus status)
    {
        var (before, matched) = (_shown, _shown.Elections.Where(_matches).Select(election => election.Name).ToHashSet());
        _shown = status;
        _watched = status.Elections.Where(one => matched.Contains(one.Name) || _matches(one)).ToDictionary(one => one.Name);
        if (!call.IsJson)
        {
            ShowChanges(before, status);
        }
    }

    /// <summary>Whether an audit record concerns a selected election, which may be too new to be in the status.</summary>
    public bool Concerns(AuditRecord record) =>
        !selector.IsSet(call)
        || (record.Election is { } name && (name == selector.ArgumentOf(call) || _watched.ContainsKey(name)))
        || (DeposalRecords.IsDeposal(record) && _watched.Values.Any(election => DeposalRecords.Affects(record, election)));

    /// <summary>Prints the status from which the changes start.</summary>
    public async Task ShowInitialAsync(StatusSummary summary, CancellationToken cancellationToken)
    {
        if (!selector.IsSet(call))
        {
            StatusView.Print(call.Printer, _shown, summary, SelectionWords.None, call.Clock);
        }
        else if (selector.IsPattern(call) || _watched.Count > 1)
        {
            // The member cannot intersect the argument with --name, but only it has the totals.
            var selected = StatusSummary.OfSelected(_shown, [.. _watched.Values], showsAll: false, hasAllElections: false);
            selected = selected with { Totals = summary.Totals, Warnings = summary.Warnings };
            StatusView.Print(call.Printer, _shown, selected, selector.WordsOf(call), call.Clock);
        }
        else if (_watched.Keys.FirstOrDefault() is { } name)
        {
            var detailed = await call.GetStatusAndWarnAsync(selector.ScopeOf(call).InFull(), cancellationToken);
            ElectionView.Print(call.Printer, detailed.Elections.FirstOrDefault(one => one.Name == name) ?? _watched[name], call.Clock);
        }
        else
        {
            call.Printer.Line($"The election {ElectionNames.Display(selector.ArgumentOf(call))} does not exist yet.");
        }

        call.Printer.Line();
    }

    private void ShowChanges(ClusterStatus before, ClusterStatus after)
    {
        if (!after.HasSession && (before.HasSession || before.Outage != after.Outage))
        {
            StatusView.Warn(call.Printer, after);
        }

        if (before.Coordinator != after.Coordinator)
        {
            call.Printer.Line(
                Now(),
                after.Coordinator is { } coordinator ? $"{coordinator} is the coordinator" : Piece.Warning("no coordinator is known"));
        }

        var known = before.Elections.ToDictionary(one => one.Name, StringComparer.Ordinal);
        foreach (var now in after.Elections.Where(one => _watched.ContainsKey(one.Name)))
        {
            var old = known.GetValueOrDefault(now.Name);
            if (old is null
                || old.Term != now.Term
                || old.Leader?.Member != now.Leader?.Member
                || old.Leader?.Incarnation != now.Leader?.Incarnation)
            {
                call.Printer.Line(Now(), Piece.Election(now.Name), ": ", ElectionView.Headline(now));
            }

            if (now.Request is { } request && (old?.Request?.Number, old?.Request?.Revision) != (request.Number, request.Revision))
            {
                VacancyView.Print(call.Printer, now, call.Clock);
            }
        }
    }

    private Piece Now() => Piece.Quiet($"{Words.Time(call.Clock.GetUtcNow())} ");
}
