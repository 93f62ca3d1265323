using Failover.Shared;

namespace Failover.Administration;

/// <summary>Why an alert could not be delivered, and the retry delay that the receiver requested.</summary>
internal sealed record AlertProblem(string Text, bool IsTransient = true, TimeSpan? RetryAfter = null)
{
    /// <summary>The maximum number of characters quoted from a receiver's output.</summary>
    public const int MaxQuote = 300;

    /// <summary>Sanitizes and truncates a receiver's output for use in a single log line. The result may be empty.</summary>
    public static string Quote(string text) =>
        string.Concat(PlainText.OneLine(text).Where(PlainText.IsPlain).Take(MaxQuote)).Trim();
}
