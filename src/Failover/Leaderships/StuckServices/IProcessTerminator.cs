namespace Failover.Leaderships;

/// <summary>Terminates this process immediately.</summary>
internal interface IProcessTerminator
{
    /// <summary>Terminates the process without running exit handlers.</summary>
    /// <param name="message">The reason, which is written to the log and to stderr.</param>
    /// <param name="flushTimeout">How long loggers get to write the message. The process does not wait any longer.</param>
    void Terminate(string message, TimeSpan flushTimeout);
}
