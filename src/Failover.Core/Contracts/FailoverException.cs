namespace Failover;

/// <summary>
/// The exception that is thrown when a cluster operation is rejected or its outcome is unknown. The message gives the cause and the fix.
/// </summary>
public sealed class FailoverException : Exception
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">A message that describes the error and how to fix it.</param>
    /// <param name="innerException">The exception that caused this one, or null.</param>
    public FailoverException(string message, Exception? innerException = null)
        : base(message, innerException)
    {
    }
}
