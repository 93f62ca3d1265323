using Failover.Configuration;
using Failover.Elections;
using Failover.Raft;
using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Membership;

/// <summary>The state in a member's data directory, including uncommitted entries.</summary>
/// <param name="State">The state after the last effective entry.</param>
/// <param name="Last">The last entry of the log, or the membership change that ended it.</param>
/// <param name="RaftTerm">The highest Raft term that the member knows.</param>
internal sealed record StoredState(ClusterState State, LogPosition Last, long RaftTerm)
{
    /// <summary>
    /// The state that the member reaches at an ordinary start without any peer: after the entries known to be committed, or after all
    /// entries if it is the only voter.
    /// </summary>
    public required ClusterState AtStart { get; init; }

    /// <summary>Reads a closed log through a copy at the given path, and leaves the log as it is.</summary>
    /// <inheritdoc cref="ReadAsync" path="/exception"/>
    public static async Task<StoredState> ReadCopyAsync(
        ConsensusSettings consensus, long generation, string target, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        var original = consensus.DataDirectory;
        try
        {
            using var copy = DirectoryCopy.Of(new DirectoryFiles(original).FindStored(), target, cancellationToken);
            try
            {
                var settings = consensus with { DataDirectory = copy.Path, PreviousDirectory = null };
                return await ReadAsync(settings, generation, timeProvider, cancellationToken).ConfigureAwait(false);
            }
            catch (DataDirectoryException error)
            {
                throw copy.Attribute(error, original);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw StorageErrors.Unusable(original, error);
        }
    }

    /// <summary>
    /// Opens the log as the member would, and applies all its entries. A voter set after the given generation ends the log. Only for a
    /// copy, because it commits entries that the cluster may have discarded, and can store them in a snapshot.
    /// </summary>
    /// <exception cref="DataDirectoryException">The directory is in use, damaged or inaccessible.</exception>
    /// <exception cref="InvalidDataException">An entry is intact, but this version cannot apply it.</exception>
    public static async Task<StoredState> ReadAsync(
        ConsensusSettings consensus, long generation, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        var machine = new ClusterStateMachine();
        FinalSnapshot? end = null;
        Exception? failure = null;
        var log = await OpenLog.OpenAsync(
            consensus,
            new ConfigurationFence(machine, new ActiveConfiguration(consensus.Self, hasVote: true, generation), last => end = last),
            new EpochRegistry(timeProvider, NullLogger.Instance),
            () => long.MaxValue,
            error => failure ??= error,
            cancellationToken).ConfigureAwait(false);
        await using var logDisposal = log.ConfigureAwait(false);
        await log.WaitForApplyAsync(cancellationToken).ConfigureAwait(false);
        var committed = machine.State;
        await log.Storage.CommitAllAsync().ConfigureAwait(false);
        if (failure is not null)
        {
            throw new InvalidDataException($"The log could not be read: {failure.Message}", failure);
        }

        var position = end is null ? await log.FindLastAsync().ConfigureAwait(false) : new LogPosition(end.Index, end.RaftTerm);
        return new StoredState(machine.State, position, log.Storage.RaftTerm)
        {
            AtStart = consensus.Members.Count == 1 ? machine.State : committed,
        };
    }
}
