using Failover.Operations;
using Failover.Sessions;

namespace Failover.Driver;

/// <summary>The application's interface to the driver. Thread-safe; no call blocks.</summary>
internal interface IMemberDriver
{
    /// <summary>Whether this member has started. Until then, health and positions are recorded, and all other calls throw.</summary>
    bool HasStarted { get; }

    /// <summary>The result of the latest <see cref="ReportHealth"/>, or true before the first.</summary>
    bool IsHealthy { get; }

    /// <summary>Reports the result of this member's health checks. Idempotent.</summary>
    void ReportHealth(bool isHealthy, string? reason);

    /// <summary>Reports that all leader services of the term have ended, and that this process no longer acts in it.</summary>
    void ReportReleased(string election, long term);

    /// <summary>
    /// Requests the end of a leadership of this process. The driver then calls <see cref="IElectionObserver.OnReleaseRequested"/>, and the
    /// application stops its services and calls <see cref="ReportReleased"/>.
    /// </summary>
    void Resign(string election, long term, VacancyCause cause, string? reason);

    /// <summary>
    /// Reports a service failure that is about to stop the host. The shutdown then releases the leadership with
    /// <see cref="VacancyCause.ServiceFailed"/>, and without a quarantine, so that the restarted process can lead at once.
    /// </summary>
    void ReportFatalFailure(string election, long term, string reason);

    /// <summary>Replaces the stuck services that this member reports.</summary>
    void ReportStuckServices(IReadOnlyList<StuckRun> runs);

    /// <inheritdoc cref="ActingLeaderships.Fail"/>
    void FailTerm(string election, long term, string reason);

    /// <summary>Releases every leadership and opens no further session, without waiting for the host to stop this member.</summary>
    void BeginShutdown();

    /// <summary>Reports this member's position, which ranks it as a successor; see <see cref="ILeaderElection.ReportPosition"/>.</summary>
    void ReportPosition(string election, long position);

    /// <summary>Hands over a leadership, whichever member holds it. Completes when the successor is promoted.</summary>
    /// <exception cref="FailoverException">The handover was rejected or aborted.</exception>
    Task<ElectionSnapshot> HandOverAsync(string election, string? target, CancellationToken cancellationToken);

    /// <summary>Confirms with a majority that this process held the leadership at some instant after the call; false otherwise.</summary>
    Task<bool> ConfirmAsync(string election, long term, CancellationToken cancellationToken);

    /// <summary>Sends an operator command to the coordinator, and waits until its result is applied locally.</summary>
    /// <param name="command">The command.</param>
    /// <param name="cancellationToken">Ends the wait without an exception, and withdraws the command if it was not sent yet.</param>
    Task<CommandReply> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken);

    /// <summary>Requests an explanation of an election's state from the coordinator; null if there is no such election.</summary>
    Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken);

    /// <summary>Returns the other voters that do not respond to a probe.</summary>
    Task<IReadOnlyList<string>> FindMissingAsync();
}
