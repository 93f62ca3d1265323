namespace Failover;

/// <summary>
/// Lists the keys of an election group, such as the tenants in a database. Register it with <c>UseKeys</c>. It is resolved from a new
/// dependency injection scope for each read, and reads never overlap.
/// </summary>
public interface IElectionKeySource
{
    /// <summary>Returns all current keys. This member joins their elections, and leaves the other elections of the group.</summary>
    /// <param name="cancellationToken">Cancelled when the read has timed out, or the host is stopping.</param>
    /// <returns>The keys; see <see cref="ElectionKey"/>. Duplicates are ignored, and invalid keys are skipped and logged.</returns>
    /// <remarks>
    /// If the list is unavailable, throw an exception: the member then keeps its keys and retries. An empty result leaves every election.
    /// The retries back off from 1 s to 30 s. The status shows only the exception's type, and the member's log has its message. A result
    /// with more keys than the cluster's limit of elections also counts as a failed read.
    /// </remarks>
    Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken);
}
