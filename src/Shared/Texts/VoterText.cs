namespace Failover.Shared;

/// <summary>Describes the health of the voters, in the same words for alerts, the CLI and the dashboard.</summary>
internal static class VoterText
{
    /// <summary>A result ends with a failure tolerance, and a dry run has one for each of two voter sets.</summary>
    private static readonly TextTemplate InnerTolerance = new("*, and @ of @ may fail; ~", "{0}; {3}");
    private static readonly TextTemplate FinalTolerance = new("*, and @ of @ may fail", "{0}");

    /// <summary>
    /// Rewords the result of a membership change. Its recorded text states how many voters may fail if all are up, so the current risk
    /// replaces that number while one is down.
    /// </summary>
    public static string DescribeChange(string recorded, VoterHealth? voters) => voters is not null && Warning(voters) is { } warning
        ? $"{WithoutTolerance(DisplayText.Of(recorded))}. {warning}"
        : DisplayText.Of(recorded);

    /// <summary>For example <c>2 of 3 voters up, no more may fail</c>.</summary>
    public static string Summary(VoterHealth voters) => $"{voters.Up} of {CountText.Of(voters.Total, "voter")} up, " + voters switch
    {
        { FailureTolerance: 0, Down.Count: 0 } => "none may fail",
        { FailureTolerance: 0 } => "no more may fail",
        { Down.Count: 0 } => $"{voters.FailureTolerance} may fail",
        _ => $"{voters.FailureTolerance} more may fail",
    };

    /// <summary>Names the voters that are down and states the risk; null if all are up.</summary>
    public static string? Warning(VoterHealth voters) => voters.Down switch
    {
        [] => null,
        [var voter] => $"Voter {voter} is down. {Risk(voters)}",
        var down => $"Voters {string.Join(", ", down)} are down. {Risk(voters)}",
    };

    /// <summary>States, as a sentence, how many more voters may fail.</summary>
    public static string Risk(VoterHealth voters) => voters.FailureTolerance == 0
        ? "No more voters may fail: the next failure stops the cluster."
        : $"{CountText.Of(voters.FailureTolerance, "more voter")} may fail.";

    private static string WithoutTolerance(string text) =>
        InnerTolerance.Apply(text, WithoutTolerance) ?? FinalTolerance.Apply(text, WithoutTolerance) ?? text;
}
