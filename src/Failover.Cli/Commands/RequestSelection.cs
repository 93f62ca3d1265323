using System.Globalization;

namespace Failover.Cli.Commands;

/// <summary>The options that select several promotion requests.</summary>
internal sealed class RequestSelection
{
    private readonly Option<bool> _all = new("--all") { Description = "Approve all open requests." };

    private readonly Option<string[]> _pinned = new("--requests")
    {
        Description = "Approve these requests, each only at the revision that you reviewed. Repeatable or comma-separated.",
        HelpName = "number:revision",
    };

    private readonly ElectionFilter _filter;

    /// <summary>Adds the options to a command.</summary>
    public RequestSelection(Command command)
    {
        _pinned.Validators.Add(result =>
        {
            if (result.Tokens.SelectMany(token => token.Value.Split(',')).FirstOrDefault(pair => Parse(pair) is null) is { } invalid)
            {
                result.AddError($"--requests: '{invalid}' is not valid; use number:revision, for example 7:2,8:1.");
            }
        });
        command.Options.Add(_all);
        _filter = new ElectionFilter(command, hasState: false);
        command.Options.Add(_pinned);
    }

    public bool IsSet(Call call) => call.Get(_all) || _filter.IsSet(call) || Pinned(call).Length > 0;

    /// <summary>Returns the selected open requests, and a result for each of <c>--requests</c> that is closed or was revised.</summary>
    public (IReadOnlyList<PromotionRequest> Open, IReadOnlyList<ApprovalReport> Changed) Select(Call call, ClusterStatus status)
    {
        PromotionRequest[] requests = [.. _filter.Select(call, status).Select(election => election.Request).OfType<PromotionRequest>()];
        if (Pinned(call) is not [_, ..] pinned)
        {
            return (requests, []);
        }

        if (call.Get(_all) || _filter.IsSet(call))
        {
            throw CliException.Usage("--requests cannot be combined with --all, --name or --member.");
        }

        var byNumber = requests.ToDictionary(request => request.Number);
        List<PromotionRequest> open = [];
        List<ApprovalReport> changed = [];
        foreach (var (number, revision) in pinned)
        {
            if (!byNumber.TryGetValue(number, out var request))
            {
                changed.Add(new ApprovalReport(null, number, revision, OperatorOutcome.Conflict, $"request {number} is not open"));
            }
            else if (request.Revision != revision)
            {
                var message = $"request {number} is now at revision {request.Revision}, not {revision}; review its evidence again";
                changed.Add(new ApprovalReport(request.Election, number, revision, OperatorOutcome.Stale, message));
            }
            else
            {
                open.Add(request);
            }
        }

        return (open, changed);
    }

    private static (long Number, int Revision)? Parse(string pair) =>
        pair.Split(':', StringSplitOptions.TrimEntries) is [var first, var second]
        && long.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && int.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var revision)
            ? (number, revision)
            : null;

    private (long Number, int Revision)[] Pinned(Call call) =>
        [.. (call.Get(_pinned) ?? []).SelectMany(list => list.Split(',')).Select(pair => Parse(pair)!.Value).Distinct()];
}
