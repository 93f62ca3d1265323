namespace Failover.Cli.Commands;

/// <summary>Sends the steps of a command on several elections: in batches, or one at a time if the server has no bulk endpoints.</summary>
/// <param name="call">The invocation.</param>
/// <param name="key">The idempotency key, from which each election's key is derived.</param>
/// <param name="withCommonFields">Adds the fields that all commands share to a body.</param>
internal sealed class BulkSender(Call call, string key, Func<CommandBody, CommandBody> withCommonFields)
{
    /// <summary>Approvals wait for no application, so a larger batch still ends in time. Each batch is summarized in the log.</summary>
    private const int MaxApprovalsPerBatch = 500;

    /// <summary>The result of each step that was sent or given up, by election.</summary>
    private readonly Dictionary<string, StepResult> _results = [];

    /// <summary>Whether the server has turned out to lack the bulk endpoints.</summary>
    private bool _isEarlierRelease;

    /// <summary>The error after which nothing more was sent, because each further request would wait for its own timeout.</summary>
    public CliException? Outage { get; private set; }

    /// <summary>Sends the steps, and returns a report for each.</summary>
    public async Task<IReadOnlyList<ElectionReport>> SendAsync(IReadOnlyList<BulkStep> steps, CancellationToken cancellationToken)
    {
        var groups = steps.Where(step => step.Objection is null).GroupBy(step => step.Body);
        foreach (var batch in groups.SelectMany(group => group.Chunk(BatchSizeOf(group.Key))))
        {
            if (!_isEarlierRelease)
            {
                await TryAsync(batch, () => SendTogetherAsync(batch, cancellationToken));
            }

            // Not an else branch: the attempt above may have just found that the endpoint is missing.
            if (_isEarlierRelease)
            {
                foreach (var step in batch)
                {
                    await TryAsync([step], () => SendAloneAsync(step, cancellationToken));
                }
            }
        }

        return [.. steps.Select(ReportOf)];
    }

    private static int BatchSizeOf(BulkBody body) => body is BulkApproveBody ? MaxApprovalsPerBatch : BulkExecution.MaxCommandsAtOnce;

    private ElectionReport ReportOf(BulkStep step)
    {
        var expected = step.Expected;
        var result = step.Objection is { } error ? new StepResult(error.Outcome, error.Message) : _results[expected.Election];
        return new ElectionReport(expected.Election, expected.Request, expected.Revision, result.Outcome, result.Message)
        {
            Before = step.Election,
            Term = result.Term,
        };
    }

    private async Task TryAsync(BulkStep[] steps, Func<Task> send)
    {
        if (Outage is not null)
        {
            Record(steps, OperatorOutcome.Unavailable, "not sent");
            return;
        }

        try
        {
            await send();
        }
        catch (CliException error)
        {
            Outage = error.ExitCode == ExitCode.Unreachable ? error : null;
            Record(steps, error.Outcome, error.Message);
        }
    }

    private async Task SendTogetherAsync(BulkStep[] steps, CancellationToken cancellationToken)
    {
        var body = withCommonFields(steps[0].Body with { Expected = [.. steps.Select(step => step.Expected)] });
        try
        {
            var bulk = await call.Client.ExecuteAsync<BulkResult>($"bulk/{steps[0].Path}", body, key, cancellationToken);
            Record(steps, OperatorOutcome.Unknown, "the response has no result for this election");
            foreach (var denied in bulk.Denied)
            {
                _results[denied] = new StepResult(null, "you may see this election, but not operate it");
            }

            foreach (var result in bulk.Results)
            {
                _results[result.Election ?? ""] = new StepResult(result.Outcome, result.Message, result.Term);
            }
        }
        catch (CliException error) when (error.Outcome == OperatorOutcome.NotFound)
        {
            // An unknown election would be a result, so it is the endpoint that is missing.
            _isEarlierRelease = true;
            call.Printer.Note(Piece.Quiet($"{call.Client.Current} runs an earlier release, so the commands are sent one at a time."));
        }
    }

    private async Task SendAloneAsync(BulkStep step, CancellationToken cancellationToken)
    {
        const int KeyLength = 32;
        var expected = step.Expected;
        var derived = BulkExecution.DeriveKey(key, $"{expected.Election} {expected.Request} {expected.Revision}")[..KeyLength];
        var plan = Plan.ForElection(expected.Election, step.Path, withCommonFields(step.SingleBody), prompt: "");
        var result = await call.Client.ExecuteAsync(plan.Route, plan.Body, derived, cancellationToken);
        _results[expected.Election] = new StepResult(result.Outcome, result.Message, result.Term);
    }

    private void Record(BulkStep[] steps, OperatorOutcome? outcome, string message)
    {
        foreach (var step in steps)
        {
            _results[step.Expected.Election] = new StepResult(outcome, message);
        }
    }

    private sealed record StepResult(OperatorOutcome? Outcome, string Message, long Term = 0);
}
