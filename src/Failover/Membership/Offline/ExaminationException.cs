namespace Failover.Membership;

/// <summary>
/// The environment of this process prevents the examination of a data directory. The message names the cause and the fix.
/// </summary>
internal sealed class ExaminationException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The temporary copy cannot be created, written or locked.</summary>
    public static ExaminationException OfTemporaryDirectory(string reason, Exception cause) => new(
        $"the examination needs a temporary copy, but the temporary directory {Path.GetTempPath()} " +
        $"cannot be used: {reason.TrimEnd('.')}. " +
        $"Set {(OperatingSystem.IsWindows() ? "TMP" : "TMPDIR")} to a writable local directory with room for the copy.",
        cause);
}
