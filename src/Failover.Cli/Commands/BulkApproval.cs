using System.Security.Cryptography;
using System.Text;

namespace Failover.Cli.Commands;

/// <summary>Approves several requests, each with its own command, so that one that has changed does not affect the others.</summary>
/// <remarks>The idempotency key of each command is derived from <c>key</c>.</remarks>
internal sealed class BulkApproval(Call call, CommandBody shared, string key)
{
    private readonly List<ApprovalReport> _reports = [];

    /// <summary>Sends the approvals, and prints their results after those of the requests that are known to have changed.</summary>
    /// <exception cref="CliException">At least one request was not approved.</exception>
    public async Task RunAsync(
        IReadOnlyList<PromotionRequest> requests, IReadOnlyList<ApprovalReport> changed, CancellationToken cancellationToken)
    {
        foreach (var report in changed)
        {
            Add(report);
        }

        CliException? outage = null;
        foreach (var request in requests)
        {
            try
            {
                Add(request switch
                {
                    { Candidate: null } => Report(request, OperatorOutcome.NotEligible, "there is no eligible candidate"),

                    // Each further command would wait for its own timeout.
                    _ when outage is not null => Report(request, OperatorOutcome.Unavailable, "not sent"),
                    _ => Report(request, OperatorOutcome.Done, await SendAsync(request, cancellationToken)),
                });
            }
            catch (CliException error)
            {
                outage = error.ExitCode == ExitCode.Unreachable ? error : null;
                Add(Report(request, error.Outcome, error.Message));
            }
        }

        Finish(outage);
    }

    private static ApprovalReport Report(PromotionRequest request, OperatorOutcome? outcome, string message) =>
        new(request.Election, request.Number, request.Revision, outcome, message);

    private async Task<string> SendAsync(PromotionRequest request, CancellationToken cancellationToken)
    {
        var body =
            new ApproveBody { Request = request.Number, Revision = request.Revision, Reason = shared.Reason, DryRun = shared.DryRun };
        var plan = Plan.ForElection(request.Election, "approve", body, "");
        var derived = SHA256.HashData(Encoding.UTF8.GetBytes($"{key} {request.Number} {request.Revision}"));
        return (await call.Client.ExecuteAsync(plan.Route, plan.Body, Convert.ToHexStringLower(derived, 0, 16), cancellationToken)).Message;
    }

    private void Add(ApprovalReport report)
    {
        _reports.Add(report);
        if (call.IsJson)
        {
            return;
        }

        var verdict = report.Outcome switch
        {
            OperatorOutcome.Done => shared.DryRun ? Piece.Warning("Would be done: ") : Piece.Good("Done: "),
            OperatorOutcome.Unknown => Piece.Bad("Unconfirmed: "),
            _ => Piece.Bad("Not approved: "),
        };
        var message = DisplayText.Of(ResultText.WithoutDryRun(report.Message)).TrimEnd('.');
        call.Printer.Line(verdict, report.Election is null ? "" : $"{report.Election}: ", $"{message}.");
        call.Printer.TryFlush();
    }

    private void Finish(CliException? outage)
    {
        var failed = _reports.Where(report => report.Outcome != OperatorOutcome.Done).ToArray();
        if (call.IsJson)
        {
            call.Printer.Json<IReadOnlyList<ApprovalReport>>(_reports, CliJson.Default.IReadOnlyListApprovalReport);
        }
        else if (failed.Length == 0)
        {
            var verb = shared.DryRun ? "Would approve" : "Approved";
            call.Printer.Line(
                _reports.Count == 0 ? "No pending promotion requests." : $"{verb} {CountText.Of(_reports.Count, "request")}.");
        }

        if (failed.Length > 0)
        {
            // A conflict needs only a new review, so any other failure determines the exit code.
            var outcome = outage?.Outcome
                ?? (failed.FirstOrDefault(report => ExitCodeOf(report.Outcome) != ExitCode.Conflict) ?? failed[0]).Outcome;
            var count = $"{Words.Number(failed.Length)} of {CountText.Of(_reports.Count, "request")}";
            throw new CliException(ExitCodeOf(outcome), $"Not approved: {count}.")
            {
                Outcome = outcome,
                Next = [.. outage?.Next ?? [], "To review those that are still open: failover requests"],
            };
        }
    }

    private static int ExitCodeOf(OperatorOutcome? outcome) => outcome is { } known ? ExitCode.Of(known) : ExitCode.Failed;
}
