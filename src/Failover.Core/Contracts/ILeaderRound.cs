namespace Failover;

/// <summary>
/// One round of the work that a leader repeats. Every term starts a round, a round must be safe to repeat, and fields last for one round,
/// because each round has a new scope and instance. Register the class with <c>AddLeaderLoop</c>.
/// </summary>
/// <remarks>
/// <para>
/// Let exceptions propagate, because the loop retries the round and reports a lasting failure. Retries inside the round delay that report,
/// so keep <c>ProgressTimeout</c> above them. A round that returns counts as progress, so return from an empty round only if the server
/// responded.
/// </para>
/// <para>
/// Only a completed round ends a series of failures. With a backlog, work for about 10 s and return, so that the next round
/// continues. Work that never returns, such as a subscription, belongs in a <see cref="LeaderService"/>.
/// </para>
/// </remarks>
public interface ILeaderRound
{
    /// <summary>Does one round of work. It starts outside the thread pool, so it may block until its first <c>await</c>.</summary>
    /// <param name="leadership">The leadership. Send its <see cref="Leadership.Term"/> with every write.</param>
    /// <param name="lost">Cancelled when the work must stop. Pass it to every asynchronous call.</param>
    Task RunAsync(Leadership leadership, CancellationToken lost);
}
