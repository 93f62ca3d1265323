namespace Failover.Operations;

/// <summary>Explains why the view of a member without a valid lease may be out of date.</summary>
internal static class OutageText
{
    /// <summary>The cause if the member has found one, otherwise a general message.</summary>
    public static string Of(string member, string? cause) =>
        cause ?? $"{member} is not connected to the cluster, so its view may be out of date. Try another member.";
}
