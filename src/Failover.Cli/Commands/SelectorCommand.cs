namespace Failover.Cli.Commands;

/// <summary>
/// A command on one election or on several. For several, it shows one summary and prompts once. Each election still gets its own command,
/// bound to the state that was shown, so one that has changed does not affect the others.
/// </summary>
internal abstract class SelectorCommand : ClusterCommand
{
    protected SelectorCommand(string name, string description, ReasonRule reasonRule, bool confirms, params Example[] examples)
        : base(name, description, reasonRule, confirms, examples)
    {
        Selector = new SelectorOptions(this, Election);
        if (!confirms)
        {
            Yes.Description = "Skip the confirmation prompt for several elections.";
            Options.Add(Yes);
        }
    }

    protected Argument<string> Election { get; } = Parsers.Election();

    protected SelectorOptions Selector { get; }

    /// <summary>The options that are meaningful for one election only.</summary>
    protected virtual IEnumerable<Option> SingleOptions => [];

    protected abstract BulkWording WordingOf(Call call);

    /// <summary>Creates the plan from the election's state.</summary>
    /// <exception cref="CliException">The command cannot succeed in that state.</exception>
    protected abstract Plan MakePlan(Call call, ElectionStatus election);

    /// <summary>Returns the step for one of several elections, or null if the command does not apply to it, which is no failure.</summary>
    protected abstract BulkStep? StepOf(Call call, ElectionStatus election);

    /// <summary>Whether the command removes the leaders without choosing their successors.</summary>
    protected virtual bool ReleasesLeaders => false;

    /// <summary>Selects the elections. The reports are for parts of the selection that are known to fail.</summary>
    protected virtual IReadOnlyList<ElectionStatus> Select(Call call, ClusterStatus status, List<ElectionReport> reports) =>
        Selector.Select(call, status);

    /// <summary>Prints what the user must review before the command applies to several elections.</summary>
    protected virtual void Summarize(Call call, IReadOnlyList<ElectionStatus> elections) => ElectionGrid.Summarize(call.Printer, elections);

    protected override Task ChangeAsync(Call call, CancellationToken cancellationToken) =>
        Selector.DispatchAsync(call, () => base.ChangeAsync(call, cancellationToken), () => ChangeSeveralAsync(call, cancellationToken));

    protected async Task ChangeSeveralAsync(Call call, CancellationToken cancellationToken)
    {
        if (SingleOptions.FirstOrDefault(option => call.Parse.GetResult(option) is { Implicit: false }) is { } single)
        {
            throw CliException.Usage($"{single.Name} applies to one election, and cannot be combined with a selection of several.");
        }

        var (wording, reports) = (WordingOf(call), new List<ElectionReport>());
        var selected = Select(call, await call.GetCurrentStatusAsync(cancellationToken), reports);
        BulkStep[] applicable = [.. selected.Select(election => StepOf(call, election)).OfType<BulkStep>()];
        BulkStep[] steps = [.. applicable.DistinctBy(step => step.Expected.Election)];
        ElectionStatus[] elections = [.. applicable.Select(step => step.Election)];
        ElectionStatus[] released = ReleasesLeaders ? elections : [];
        if (!call.IsJson)
        {
            Preview(call, wording, elections, skipped: selected.Count - elections.Length, hasFailures: reports.Count > 0);
            ImpactReport.Predict(call.Printer, released, isDrain: false, HandOverCommandOf(call));
        }

        var count = steps.Count(step => step.Objection is null);
        await ConfirmAsync(call, count == 0 ? "" : wording.Prompt(CountText.Of(count, wording.Noun)), isForSeveral: true, cancellationToken);
        var sender = new BulkSender(call, KeyOf(call), body => Complete(call, body));
        reports.AddRange(await sender.SendAsync(steps, cancellationToken));
        BulkResultView.Print(
            call.Printer, reports, wording.Verb, wording.Noun, call.Get(DryRun), [.. sender.Outage?.Next ?? [], wording.NextStep]);
        if (!call.IsJson && !call.Get(DryRun))
        {
            await ImpactReport.ReportAsync(call, released, cancellationToken);
        }
    }

    private void Preview(Call call, BulkWording wording, ElectionStatus[] elections, int skipped, bool hasFailures)
    {
        if (elections.Length > 0)
        {
            Summarize(call, elections);
            call.Printer.Line();
        }

        if (skipped > 0 && wording.Skipped.Length > 0)
        {
            call.Printer.Line($"Skipped {CountText.Of(skipped, "election")}: {wording.Skipped}.");
        }
        else if (elections.Length == 0 && !hasFailures)
        {
            call.Printer.Line(wording.Empty);
        }
    }
}
