using System.Globalization;

namespace Failover.Cli.Commands;

/// <summary>The option that names several promotion requests, each with the revision that was reviewed.</summary>
internal sealed class PinnedRequests
{
    private readonly Option<string[]> _pinned = new("--requests")
    {
        Description = "Decide on these requests, each only at the revision that you reviewed. Repeatable or comma-separated.",
        HelpName = "number:revision",
    };

    /// <summary>Adds the option to a command.</summary>
    public PinnedRequests(Command command)
    {
        _pinned.Validators.Add(result =>
        {
            if (result.Tokens.SelectMany(token => token.Value.Split(',')).FirstOrDefault(pair => Parse(pair) is null) is { } invalid)
            {
                result.AddError($"--requests: '{invalid}' is not valid; use number:revision, for example 7:2,8:1.");
            }
        });
        command.Options.Add(_pinned);
    }

    public bool IsSet(Call call) => call.Get(_pinned) is [_, ..];

    /// <summary>Returns the elections of the requests that are unchanged, and a failure for each that is closed or revised.</summary>
    public Selection Select(Call call, ClusterStatus status)
    {
        var byNumber = status.Elections.Where(election => election.Request is not null).ToDictionary(election => election.Request!.Number);
        List<ElectionStatus> open = [];
        List<ElectionReport> failures = [];
        var pairs = call.Get(_pinned)!.SelectMany(list => list.Split(',')).Select(pair => Parse(pair)!);
        foreach (var (number, revision) in pairs.Distinct())
        {
            if (!byNumber.TryGetValue(number, out var election))
            {
                failures.Add(new ElectionReport(null, number, revision, OperatorOutcome.Conflict, $"request {number} is not open"));
            }
            else if (election.Request!.Revision != revision)
            {
                var message = $"request {number} is now at revision {election.Request.Revision}, not {revision}; review its evidence again";
                failures.Add(new ElectionReport(election.Name, number, revision, OperatorOutcome.Stale, message));
            }
            else
            {
                open.Add(election);
            }
        }

        return new Selection.Several(status, open) { Failures = failures };
    }

    private static RequestRevision? Parse(string pair) =>
        pair.Split(':', StringSplitOptions.TrimEntries) is [var first, var second]
        && long.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && int.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var revision)
            ? new RequestRevision(number, revision)
            : null;
}
