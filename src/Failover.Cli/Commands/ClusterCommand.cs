namespace Failover.Cli.Commands;

/// <summary>
/// A command that the cluster executes. It validates locally, confirms irreversible changes, and sends one request with one idempotency
/// key.
/// </summary>
internal abstract class ClusterCommand : CliCommand
{
    private readonly Option<string?> _key = Parsers.Text(
        "--idempotency-key",
        "The idempotency key. Repeating a command with the same key has no further effect. Default: a new key.",
        CommandLimits.Key,
        "key");

    protected ClusterCommand(string name, string description, ReasonRule reasonRule, bool confirms, params Example[] examples)
        : base(name, description, examples)
    {
        Change = new ChangeOptions(this, reasonRule, confirms);
        _key.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && !PlainText.IsVisibleAscii(token.Value))
            {
                result.AddError("--idempotency-key: use only printable ASCII characters, without spaces.");
            }
        });
        Options.Add(_key);
    }

    protected ChangeOptions Change { get; }

    public sealed override Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        Change.Check(call, call.Get(_key));
        return ChangeAsync(call, cancellationToken);
    }

    /// <summary>Determines the change, and applies it after confirmation.</summary>
    protected abstract Task ChangeAsync(Call call, CancellationToken cancellationToken);

    /// <summary>Shows the effect of a plan, asks for confirmation, and sends it. A failure gets its next steps here.</summary>
    protected async Task ExecuteAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        Predict(call, plan);
        await Change.ConfirmAsync(call, plan.Prompt, isForSeveral: false, cancellationToken);
        var key = KeyOf(call);
        try
        {
            await SendAsync(call, plan, key, cancellationToken);
        }
        catch (CliException error) when (error.Outcome == OperatorOutcome.Unknown)
        {
            var repeat = call.Repeat([.. plan.Pins, ("--idempotency-key", key)]) + (call.Get(Change.Yes) ? " --yes" : "");
            var explained = await ExplainTimeoutAsync(call, plan, error, cancellationToken);
            throw explained.WithNext([.. explained.Next, "Retry with the same key, so that it takes effect at most once:", repeat]);
        }
        catch (CliException error)
            when (error.Outcome
                    is OperatorOutcome.Stale
                        or OperatorOutcome.Conflict
                        or OperatorOutcome.NotEligible
                        or OperatorOutcome.NotFound)
        {
            throw error.WithNext([.. error.Next, .. await AdviseAsync(call, plan, error, cancellationToken)]);
        }
    }

    /// <summary>Prints the effect on the elections that lose their leader.</summary>
    protected virtual void Predict(Call call, Plan plan) =>
        ImpactReport.Predict(call.Printer, plan.Released, isDrain: this is DrainCommand, HandOverCommandOf(call));

    /// <summary>Sends the request and prints the result.</summary>
    protected virtual async Task SendAsync(Call call, Plan plan, string key, CancellationToken cancellationToken)
    {
        var result = await call.Client.ExecuteAsync(plan.Route, WithCommonFields(call, plan.Body), key, cancellationToken);
        Print(call, await AmendAsync(call, result, cancellationToken));
        if (!call.IsJson && !result.IsDryRun)
        {
            await ReportOutcomeAsync(call, plan, cancellationToken);
        }
    }

    /// <summary>Returns a result or a preview as it is to be printed.</summary>
    protected virtual Task<OperatorResult> AmendAsync(Call call, OperatorResult result, CancellationToken cancellationToken) =>
        Task.FromResult(result);

    protected virtual void Print(Call call, OperatorResult result) => ResultView.Print(call.Printer, result);

    /// <summary>Returns a command line that hands over the released elections instead of leaving them vacant, or null.</summary>
    protected virtual string? HandOverCommandOf(Call call) => null;

    /// <summary>Queries and prints the state that resulted from the command.</summary>
    protected virtual Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken) =>
        ImpactReport.ReportAsync(call, plan.Released, SelectionWords.None, cancellationToken);

    /// <summary>Returns the error to report for a command that was not confirmed.</summary>
    protected virtual Task<CliException> ExplainTimeoutAsync(
        Call call, Plan plan, CliException error, CancellationToken cancellationToken) => Task.FromResult(error);

    /// <summary>Returns the next steps to suggest after a rejection.</summary>
    protected virtual Task<IReadOnlyList<string>> AdviseAsync(
        Call call, Plan plan, CliException error, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<string>>([]);

    /// <summary>Before a prompt, shows the result of a dry run, which also rejects an invalid command.</summary>
    protected async Task ShowDryRunAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        if (Change.NeedsConfirmation(call))
        {
            var preview = await call.Client.ExecuteAsync(
                plan.Route, WithCommonFields(call, plan.Body) with { DryRun = true }, Guid.NewGuid().ToString("N"), cancellationToken);
            preview = await AmendAsync(call, preview, cancellationToken);
            call.Printer.Note(ResultView.Verdict(isDryRun: true), ResultView.Sentence(preview.Message));
        }
    }

    /// <summary>Returns the idempotency key from the command line, or a new one.</summary>
    protected string KeyOf(Call call) => call.Get(_key) ?? Guid.NewGuid().ToString("N");

    /// <summary>Adds the fields that all commands share to the body.</summary>
    protected CommandBody WithCommonFields(Call call, CommandBody body) =>
        body with { Reason = call.Get(Change.Reason), DryRun = call.Get(Change.DryRun) };
}
