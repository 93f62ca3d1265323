namespace Failover.Shared;

/// <summary>The reasons for the end of a session.</summary>
internal static class SessionEndText
{
    public const string ShutDown = "the member shut down";
    public const string Exited = "its process has exited";

    /// <summary>A member's own reason, which is not recorded. Its watchdog and its driver race to end the same leaderships.</summary>
    public const string LeaseExpired = "the lease expired";

    private const string NotRenewedPrefix = "the lease was not renewed for ";

    public static string NotRenewed(string milliseconds) => $"{NotRenewedPrefix}{milliseconds} ms";

    public static string Replaced(string member) => $"{member} started a new session";

    /// <summary>Whether a text is one of the reasons that the coordinator gives for closing a session.</summary>
    public static bool Includes(string text) =>
        text is ShutDown or Exited || text.StartsWith(NotRenewedPrefix, StringComparison.Ordinal) || text == Replaced(text.Split(' ')[0]);
}
