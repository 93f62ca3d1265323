namespace Failover.Shared;

/// <summary>Applies a <c>RejectionAdvice</c> to a whole partition set or group, if that affects no other election.</summary>
internal static class BulkRejectionAdvice
{
    /// <summary>Returns the steps for all of the vacancies, or null if each needs its own.</summary>
    /// <param name="vacancies">The vacancies to end.</param>
    /// <param name="all">Every election that the operator may see, because a command selects from those.</param>
    public static IReadOnlyList<string>? StepsFor(IReadOnlyList<ElectionStatus> vacancies, IReadOnlyList<ElectionStatus> all)
    {
        if (RejectionAdvice.Of(vacancies[0]) is not { } advice || !vacancies.All(other => IsAlike(advice, RejectionAdvice.Of(other))))
        {
            return null;
        }

        // A command for "*" would affect other elections if it were run by an operator who may see more of them.
        if (vacancies.Select(ElectionSets.NameOf).Distinct().ToArray() is not [{ } set])
        {
            return null;
        }

        ElectionStatus[] selected = [.. all.Where(election => ElectionSets.NameOf(election) == set)];
        if (selected.Count(election => election.Leader is null) != vacancies.Count)
        {
            return null;
        }

        // The elections are no longer vacant when their policy is restored, so that command also selects those that were led all along.
        if (advice is { Request: null, Override: { } shared } && !selected.All(election => KeepsPolicy(election, shared)))
        {
            return null;
        }

        var arguments = set.Contains('*', StringComparison.Ordinal) ? $"'{set}'" : set;
        return [.. advice.Steps(arguments, $"failover explain {vacancies[0].Name}", $"{arguments} --state vacant")];
    }

    private static bool IsAlike(RejectionAdvice advice, RejectionAdvice? other) =>
        other is not null
        && (other.Request is null) == (advice.Request is null)
        && other.Override == advice.Override
        && other.Choice == advice.Choice
        && other.Candidates.Select(candidate => candidate.Session).SequenceEqual(advice.Candidates.Select(candidate => candidate.Session));

    private static bool KeepsPolicy(ElectionStatus election, ApprovalOverride restored) =>
        ApprovalOverride.Of(election) == restored && (restored.IsSetByOperator || election.ConfiguredPolicy == election.Policy);
}
