using System.ComponentModel;
using System.Text.Json.Serialization;
using Failover.Shared;

namespace Failover.Operations;

/// <summary>
/// Selects elections by name, member and state. An election must match all criteria that are set. Case is ignored, except after the
/// <c>~</c> in the name of a group's election, because keys are case-sensitive. Immutable.
/// </summary>
public sealed record ElectionSelector
{
    private static readonly OrderedDictionary<string, Func<ElectionStatus, bool>> Conditions = new(StringComparer.OrdinalIgnoreCase)
    {
        ["led"] = election => election.Leader is not null,
        ["vacant"] = election => election.Leader is null,
        ["awaiting-approval"] = election => election.Request is not null,
        ["paused"] = election => election.Pause is not null,
        ["handover"] = election => election.HandOver is not null,
    };

    private readonly NamePatterns _names = new([]);

    /// <summary>Selects every election. Unlike an empty selector, commands accept it.</summary>
    public static ElectionSelector All { get; } = new() { Names = [NamePatterns.Everything] };

    /// <summary>The valid values of <see cref="State"/>.</summary>
    public static IReadOnlyList<string> States { get; } = [.. Conditions.Keys];

    /// <summary>
    /// The names of elections, partition sets or groups, of which an election must match one. <c>*</c> and <c>?</c> are wildcards, which
    /// at most 100 names may contain. Comma-separated lists are split. Default: empty, for any name.
    /// </summary>
    [JsonPropertyName("name")]
    [Description("Names of elections, partition sets or groups; * and ? are wildcards.")]
    public IReadOnlyList<string> Names { get => _names.Items; init => _names = new NamePatterns(value ?? []); }

    /// <summary>The member that leads the election or, during a vacancy, led it last. Default: null, for any member.</summary>
    [Description("The member that leads the election or, during a vacancy, led it last.")]
    public string? Member { get; init => field = value?.Trim(); }

    /// <summary>One of <see cref="States"/>. Default: null, for any state.</summary>
    [Description("One of led, vacant, awaiting-approval, paused and handover.")]
    public string? State { get; init => field = value?.Trim(); }

    /// <summary>Whether no criterion is set. A query then returns every election, and a command is rejected.</summary>
    [JsonIgnore]
    public bool IsEmpty => Names.Count == 0 && Member is null && State is null;

    /// <summary>Whether an election meets all criteria. Unlike <c>Select</c>, this does not validate them.</summary>
    /// <param name="election">The election.</param>
    public bool Matches(ElectionStatus election)
    {
        ArgumentNullException.ThrowIfNull(election);
        return Matches(election, StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Whether a name matches <see cref="Names"/>, or there are none.</summary>
    /// <param name="name">The name of an election, a partition set or a group.</param>
    public bool MatchesName(string name) => Names.Count == 0 || _names.Matches(name);

    /// <summary>Returns the matching elections, in the order of the status.</summary>
    /// <param name="status">The cluster's status.</param>
    /// <exception cref="ElectionSelectorException">A criterion is invalid, a name matches nothing, or the member is unknown.</exception>
    public IReadOnlyList<ElectionStatus> Select(ClusterStatus status) => Select(status, CancellationToken.None);

    /// <summary>Returns the matching elections, in the order of the status.</summary>
    /// <param name="status">The cluster's status.</param>
    /// <param name="cancellationToken">Cancels the matching.</param>
    /// <exception cref="ElectionSelectorException">A criterion is invalid, a name matches nothing, or the member is unknown.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public IReadOnlyList<ElectionStatus> Select(ClusterStatus status, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(status);
        Validate();
        if (_names.FindUnmatched(status.Elections.SelectMany(NamesOf), cancellationToken) is { } name)
        {
            var advice = ElectionNames.Hint(name, status.Elections.Select(election => election.Name))
                ?? "to match part of a name, use * as a wildcard";
            throw new ElectionSelectorException(OperatorOutcome.NotFound, "name", name, $"no election matches '{name}'; {advice}");
        }

        var members = Member is null ? StringComparer.Ordinal : FindMember(Member, status);
        return [.. status.Elections.ThrowingWhenCancelled(cancellationToken).Where(election => Matches(election, members))];
    }

    private static string? SetOf(ElectionStatus election) => election.Partition?.Set ?? election.Group;

    private static string[] NamesOf(ElectionStatus election) => SetOf(election) is { } set ? [election.Name, set] : [election.Name];

    private static string? LastLeader(ElectionStatus election) =>
        election.Leader?.Member ?? (election.History is [.., var last] ? last.Leader.Member : null);

    /// <summary>Returns the comparer that identifies the member. An exact match takes precedence.</summary>
    private static StringComparer FindMember(string member, ClusterStatus status)
    {
        // A non-voting member that has left is no longer listed, but its vacancies still name it.
        string?[] known = [.. status.Members.Select(item => item.Name).Union(status.Elections.Select(LastLeader))];
        if (known.Contains(member, StringComparer.Ordinal))
        {
            return StringComparer.Ordinal;
        }

        return known.Contains(member, StringComparer.OrdinalIgnoreCase)
            ? StringComparer.OrdinalIgnoreCase
            : throw new ElectionSelectorException(OperatorOutcome.NotFound, "member", member, $"there is no member '{member}'");
    }

    private static bool IsQuotable(string text) => text.Length is > 0 and <= NameSyntax.MaxLength && PlainText.IsPlain(text);

    private bool Matches(ElectionStatus election, StringComparer members) =>
        (State is null || Conditions.GetValueOrDefault(State)?.Invoke(election) == true)
        && (Member is null || members.Equals(LastLeader(election), Member))
        && (MatchesName(election.Name) || (SetOf(election) is { } set && MatchesName(set)));

    private void Validate()
    {
        var length = $"1 to {NameSyntax.MaxLength} printable characters";
        if (Names.FirstOrDefault(name => !IsQuotable(name)) is { } invalid)
        {
            throw Invalid("name", invalid, $"must have {length}, such as 'orders*'");
        }

        if (_names.HasTooManyWildcards)
        {
            throw Invalid("name", null, $"may have at most {NamePatterns.MaxWildcards} values with wildcards");
        }

        if (Member is not null && !IsQuotable(Member))
        {
            throw Invalid("member", Member, $"must have {length}");
        }

        if (State is not null && !Conditions.ContainsKey(State))
        {
            throw Invalid("state", State, $"must be one of {string.Join(", ", States)}");
        }
    }

    private static ElectionSelectorException Invalid(string field, string? value, string problem) =>
        new(OperatorOutcome.Invalid, field, value, $"'{field}' {problem}");
}
