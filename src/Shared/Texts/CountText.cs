namespace Failover.Shared;

/// <summary>Formats a count with a singular or plural noun.</summary>
internal static class CountText
{
    /// <summary>For example <c>1 approval</c> or <c>2 approvals</c>.</summary>
    public static string Of(long count, string noun) => $"{count} {noun}{(count == 1 ? "" : "s")}";
}
