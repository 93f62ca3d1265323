namespace Failover.Shared;

/// <summary>Describes the health of the voters, in the same words for alerts, the CLI and the dashboard.</summary>
internal static class VoterText
{
    /// <summary>A result ends with a failure tolerance, and a dry run has one for each of two voter sets.</summary>
    private static readonly TextTemplate InnerTolerance = new("*, and @ of @ may fail; ~", "{0}; {3}");
    private static readonly TextTemplate FinalTolerance = new("*, and @ of @ may fail", "{0}");

    /// <summary>The tolerance of two voters is always true, but another set's can follow it.</summary>
    private static readonly TextTemplate TwoVoters = new("*, and neither may fail; ~", "{0}, and neither may fail; {1}");

    /// <summary>
    /// Rewords the result of a membership change. Its recorded text states how many voters may fail if all are up, so the current risk
    /// replaces that number while one is down.
    /// </summary>
    public static string DescribeChange(string recorded, VoterHealth? voters) => voters is not null && Warning(voters) is { } warning
        ? $"{WithoutTolerance(DisplayText.Of(recorded))}. {warning}"
        : DisplayText.Of(recorded);

    /// <summary>Rewords the dry run of a membership change. While a voter is down, it states the risk of the new voter set.</summary>
    /// <param name="recorded">The coordinator's message.</param>
    /// <param name="voters">The current voters, or null if they are unknown.</param>
    /// <param name="removed">The voter that would be removed, or null.</param>
    /// <param name="added">The member that would become a voter, or null. It is up, because the dry run would otherwise fail.</param>
    public static string DescribeDryRun(string recorded, VoterHealth? voters, string? removed, string? added)
    {
        if (voters is not { Down.Count: > 0 } || removed == added)
        {
            return DescribeChange(recorded, voters);
        }

        var total = voters.Total - (removed is null ? 0 : 1) + (added is null ? 0 : 1);
        var next = new VoterHealth(total, [.. voters.Down.Where(voter => voter != removed)]);
        return $"{WithoutTolerance(DisplayText.Of(recorded))}. {NameDown(voters)} The new voter set tolerates {Tolerance(next)}.";
    }

    /// <summary>For example <c>2 of 3 voters up, no more may fail</c>.</summary>
    public static string Summary(VoterHealth voters) => $"{voters.Up} of {CountText.Of(voters.Total, "voter")} up, " + voters switch
    {
        { FailureTolerance: 0, Down.Count: 0 } => "none may fail",
        { FailureTolerance: 0 } => "no more may fail",
        { Down.Count: 0 } => $"{voters.FailureTolerance} may fail",
        _ => $"{voters.FailureTolerance} more may fail",
    };

    /// <summary>Names the voters that are down and states the risk; null if all are up.</summary>
    public static string? Warning(VoterHealth voters) => voters.Down.Count == 0 ? null : $"{NameDown(voters)} {Risk(voters)}";

    /// <summary>States, as a sentence, how many more voters may fail.</summary>
    public static string Risk(VoterHealth voters) => voters.FailureTolerance == 0
        ? "No more voters may fail: the next failure stops the cluster."
        : $"{CountText.Of(voters.FailureTolerance, "more voter")} may fail.";

    private static string NameDown(VoterHealth voters) => voters.Down is [var voter]
        ? $"Voter {voter} is down."
        : $"Voters {string.Join(", ", voters.Down)} are down.";

    private static string Tolerance(VoterHealth voters)
    {
        var failure = voters.Down.Count == 0 ? "failure" : "more failure";
        return voters.FailureTolerance == 0
            ? $"no {failure}s: the next one would stop the cluster"
            : CountText.Of(voters.FailureTolerance, failure);
    }

    private static string WithoutTolerance(string text) =>
        InnerTolerance.Apply(text, WithoutTolerance)
        ?? TwoVoters.Apply(text, WithoutTolerance)
        ?? FinalTolerance.Apply(text, WithoutTolerance)
        ?? text;
}
