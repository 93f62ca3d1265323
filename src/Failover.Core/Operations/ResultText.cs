using System.Globalization;

namespace Failover.Operations;

/// <summary>
/// Parts of <see cref="OperatorResult.Message"/> that repeat a field of the result. Released members send only the combined text, so a
/// client that prints the field itself removes the part here.
/// </summary>
internal static class ResultText
{
    private const string DryRunPrefix = "would be done: ";

    /// <summary>Recorded in the audit trail, so it must not change. The dashboard's dialog.js also cuts the message here.</summary>
    private const string GapsPrefix = ", without a leader for ";

    public static string WithDryRun(string message) => DryRunPrefix + message;

    public static string WithoutDryRun(string message) =>
        message.StartsWith(DryRunPrefix, StringComparison.Ordinal) ? message[DryRunPrefix.Length..] : message;

    public static string WithGaps(string message, IEnumerable<double> gapsMs) =>
        $"{message}{GapsPrefix}{string.Join(" ms, ", gapsMs.Select(gap => gap.ToString("0.0", CultureInfo.InvariantCulture)))} ms";

    public static string WithoutGaps(string message) => message.Split(GapsPrefix)[0];
}
