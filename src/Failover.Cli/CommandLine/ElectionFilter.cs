using System.IO.Enumeration;

namespace Failover.Cli.CommandLine;

/// <summary>The options that select elections by name, member and state. An election must match all that are specified.</summary>
internal sealed class ElectionFilter
{
    private static readonly Dictionary<string, Func<ElectionStatus, bool>> States = new()
    {
        ["led"] = election => election.Leader is not null,
        ["vacant"] = election => election.Leader is null,
        ["awaiting-approval"] = election => election.Request is not null,
        ["paused"] = election => election.Pause is not null,
        ["handover"] = election => election.HandOver is not null,
    };

    private readonly Option<string[]> _names = new("--name")
    {
        Description = "Only these elections, partition sets or groups. Repeatable or comma-separated; * and ? are wildcards.",
        HelpName = "pattern",
    };

    private readonly Option<string?> _member = Parsers.NameOption(
        "--member", "Only the elections that this member leads or, if they are vacant, led last.");

    private readonly Option<string?>? _state;

    /// <summary>Adds the options to a command.</summary>
    public ElectionFilter(Command command, bool hasState = true)
    {
        _names.Validators.Add(result =>
        {
            if (result.Tokens.Any(token => Split(token.Value).Length == 0))
            {
                result.AddError("--name: the value is empty; use a name or a pattern such as 'orders*'.");
            }
        });
        command.Options.Add(_names);
        command.Options.Add(_member);
        if (hasState)
        {
            command.Options.Add(_state = Parsers.Word("--state", "Only the elections in this state.", [.. States.Keys]));
        }
    }

    public bool IsSet(Call call) => Patterns(call).Length > 0 || call.Get(_member) is not null || StateOf(call) is not null;

    /// <exception cref="CliException">A filter is combined with the name of one election, for which it would be ignored.</exception>
    public void RejectWith(Call call, string election)
    {
        if (IsSet(call))
        {
            throw CliException.Usage($"Specify either the election '{election}' or a filter, not both.");
        }
    }

    /// <summary>Returns the elections that match all options.</summary>
    /// <exception cref="CliException">A name matches no election, or the member is unknown.</exception>
    public IReadOnlyList<ElectionStatus> Select(Call call, ClusterStatus status)
    {
        var (member, state) = (FindMember(call, status), StateOf(call));
        return
        [
            .. SelectByName(call, status)
                .Where(election => (member is null || LastLeader(election) == member) && (state is null || States[state](election))),
        ];
    }

    /// <summary>Returns the elections that match <c>--name</c>.</summary>
    /// <exception cref="CliException">A name matches no election.</exception>
    public IReadOnlyList<ElectionStatus> SelectByName(Call call, ClusterStatus status)
    {
        var patterns = Patterns(call);
        if (patterns.FirstOrDefault(pattern => !status.Elections.Any(election => Matches(pattern, election))) is { } unmatched)
        {
            if (status.RejectedRegistrations.FirstOrDefault(rejection => Matches(unmatched, rejection)) is { } cause)
            {
                throw NotFound($"No election matches '{unmatched}'.", cause.Describe());
            }

            string[] names = [.. status.Elections.Select(item => item.Partition?.Set ?? item.Group ?? item.Name).Distinct()];
            throw NotFound(
                $"No election matches '{unmatched}'.",
                Spelling.Suggest(unmatched, names, "election"),
                "To match part of a name, use * as a wildcard.");
        }

        return patterns.Length == 0
            ? status.Elections
            : [.. status.Elections.Where(election => patterns.Any(pattern => Matches(pattern, election)))];
    }

    /// <summary>Returns the rejected registrations that match <c>--name</c>.</summary>
    public IEnumerable<RejectedRegistration> SelectRejections(Call call, ClusterStatus status) => Patterns(call) is [_, ..] patterns
        ? status.RejectedRegistrations.Where(rejection => patterns.Any(pattern => Matches(pattern, rejection)))
        : status.RejectedRegistrations;

    private static bool Matches(string pattern, RejectedRegistration rejection) =>
        FileSystemName.MatchesSimpleExpression(pattern, rejection.Name);

    private static bool Matches(string pattern, ElectionStatus election) =>
        FileSystemName.MatchesSimpleExpression(pattern, election.Name)
        || ((election.Partition?.Set ?? election.Group) is { } set && FileSystemName.MatchesSimpleExpression(pattern, set));

    private static string? LastLeader(ElectionStatus election) =>
        election.Leader?.Member ?? (election.History is [.., var last] ? last.Leader.Member : null);

    private static string[] Split(string list) => list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static CliException NotFound(string message, params string[] next) =>
        new(ExitCode.Failed, message) { Outcome = OperatorOutcome.NotFound, Next = next };

    private string[] Patterns(Call call) => [.. (call.Get(_names) ?? []).SelectMany(Split)];

    private string? StateOf(Call call) => _state is null ? null : call.Get(_state);

    /// <summary>A non-voting member that has left is no longer listed, but its vacancies still name it.</summary>
    private string? FindMember(Call call, ClusterStatus status)
    {
        if (call.Get(_member) is not { } typed)
        {
            return null;
        }

        string[] names = [.. status.Members.Select(member => member.Name).Union(status.Elections.Select(LastLeader).OfType<string>())];
        return names.Contains(typed)
            ? typed
            : Spelling.MatchIgnoringCase(typed, names)
                ?? throw NotFound($"There is no member '{typed}'.", Spelling.Suggest(typed, names, "member"));
    }
}
