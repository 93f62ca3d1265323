namespace Failover.Shared;

/// <summary>Describes the health of the voters, in the same words for alerts, the CLI and the dashboard.</summary>
internal static class VoterText
{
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
}
