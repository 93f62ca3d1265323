using System.Buffers;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Transport;

namespace Failover.Storage;

/// <summary>
/// Stores a voter's current voter set, and locates its log. The first set, from the settings, keeps its log in the data directory itself,
/// which is data format 1. Each later set has its own folder (docs/design/membership.md).
/// </summary>
internal sealed class VoterStore(string path, string clusterId, string self) : IDisposable
{
    private readonly DirectoryFiles _files = new(path);
    private DirectoryLock? _lock;

    /// <summary>
    /// Rejects the directory of another member or cluster, without changing it. Call this before <see cref="Open"/> and
    /// <see cref="Begin"/>, which delete the logs of earlier voter sets.
    /// </summary>
    /// <param name="isJoining">
    /// Whether the member is configured with <c>Join</c>. If not, <see cref="DataDirectory"/> checks the log of the first voter set,
    /// because a member that ran alone may be renamed.
    /// </param>
    /// <exception cref="DataDirectoryException">
    /// The directory has another or an unknown owner, holds a second cluster, or cannot be read.
    /// </exception>
    public void CheckOwner(bool isJoining)
    {
        try
        {
            var hasLaterSet = File.Exists(_files.Voters);
            if (!Directory.Exists(path) || !(isJoining || hasLaterSet || File.Exists(_files.Removed)))
            {
                return;
            }

            foreach (var files in _files.FindLogs().Select(folder => new DirectoryFiles(folder)).Prepend(_files))
            {
                if (ReadRecord(files) is { } owner && (owner.ClusterId != clusterId || owner.Member != self))
                {
                    throw StorageErrors.WrongOwner(path, files.Record, owner, clusterId, self);
                }
            }

            if (!hasLaterSet && ReadRecord(_files) is null && (Directory.Exists(_files.Raft) || new SnapshotStore(_files.Snapshots).Exists))
            {
                throw Damaged(_files.Record, "The directory holds a log, but the record of its owner is missing or damaged.");
            }

            // A joining member does not open this log, and would delete it on adopting the other cluster's voter set.
            if (isJoining && !hasLaterSet && ReadRecord(_files) is { IsSecondCluster: true } record)
            {
                throw StorageErrors.Outdated(_files, record);
            }
        }
        catch (Exception error) when (StorageErrors.IsSystemError(error))
        {
            throw StorageErrors.Unusable(path, error);
        }
    }

    /// <summary>
    /// Locks the directory and returns the current voter set, or returns null if the set from the settings still applies.
    /// </summary>
    /// <exception cref="DataDirectoryException">The directory is in use, damaged or inaccessible.</exception>
    public VoterList? Open()
    {
        if (!File.Exists(_files.Voters))
        {
            return null;
        }

        Lock();
        var voters = CheckedFile.Read(_files.Voters, ConsensusJson.Default.VoterList)
            ?? throw Damaged(_files.Voters, "The voter set does not match its checksum.");
        var record = FilesOf(voters.Generation).Record;
        if (!File.Exists(record))
        {
            throw Damaged(record, "The record of this member is missing, although it is a voter.");
        }

        Retire(voters.Generation);
        if (File.Exists(_files.Rejoin))
        {
            File.Move(_files.Rejoin, FilesOf(voters.Generation).Rejoin, overwrite: true);
        }

        return voters;
    }

    /// <summary>Locks the directory against other processes.</summary>
    public void Lock()
    {
        try
        {
            DurableFile.CreateDirectory(path);
            _lock ??= DirectoryLock.Acquire(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw StorageErrors.Unusable(path, error);
        }
    }

    /// <summary>Returns the log folder of a voter set.</summary>
    public string PathOf(long generation) => FilesOf(generation).Root;

    /// <summary>
    /// Creates the log of a later voter set from the state that it inherits. Once this returns, the member durably belongs to that set and
    /// to no earlier one. The previous log must be closed.
    /// </summary>
    /// <exception cref="IOException">The write failed; the previous log can be reopened.</exception>
    public void Begin(VoterList voters, long previousGeneration, LogPosition position, ReadOnlySequence<byte> state)
    {
        Lock();
        var (old, next) = (FilesOf(previousGeneration), FilesOf(voters.Generation));
        if (Directory.Exists(next.Root))
        {
            // Left over from an interrupted attempt.
            Directory.Delete(next.Root, recursive: true);
        }

        DurableFile.CreateDirectory(next.Root);
        new SnapshotStore(next.Snapshots).Save(position, state);
        ProgressFile.Create(next.Progress, new LogProgress(position.Index, position.Index, position.Index));
        var raftTerm = Math.Max(position.RaftTerm, File.Exists(old.HardState) ? HardStateFile.Read(old.HardState)?.RaftTerm ?? 0 : 0);
        HardStateFile.Create(next.HardState, new HardState(raftTerm, Vote: null));
        var known = ReadRecord(old);
        if (known is not null && known.Member != self)
        {
            // A member that ran alone without a name is recovered under its new one.
            CheckedFile.Write(old.Record, known = known with { Member = self }, ConsensusJson.Default.MemberRecord);
        }

        if (voters.Generation == previousGeneration + 1)
        {
            WritePeers(old, next, known?.Members ?? [], voters);
        }

        if (File.Exists(_files.Rejoin))
        {
            File.Move(_files.Rejoin, next.Rejoin, overwrite: true);
        }

        string[] names = [.. voters.Names.Order(StringComparer.Ordinal)];
        var record = known ?? new MemberRecord(clusterId, self, 0, null, names, [new StorageEpoch(1, Guid.NewGuid())]);
        CheckedFile.Write(next.Record, record.WithNextVoters(names, raftTerm), ConsensusJson.Default.MemberRecord);
        Failpoints.Reach(Failpoint.NextLogWritten);
        CheckedFile.Write(_files.Voters, voters, ConsensusJson.Default.VoterList);
        Failpoints.Reach(Failpoint.NextListWritten);
        Retire(voters.Generation);
    }

    /// <summary>
    /// Records that a voter set has ended, and that the next one, which begins with the given state, does not include this member. The log
    /// must be closed. It is kept, because it may be the last one to survive, and the record is deleted with it.
    /// </summary>
    /// <exception cref="IOException">The write failed.</exception>
    public void RecordRemoval(long generation, LogPosition position, ReadOnlySequence<byte> state)
    {
        Lock();
        DurableFile.Replace(FilesOf(generation).Removed, SnapshotFormat.CreateHeader(position, state), state);
    }

    /// <summary>
    /// Returns what <see cref="RecordRemoval"/> has stored, or null. A damaged record counts as missing, because the member can find its
    /// removal again through its log or its peers.
    /// </summary>
    public (LogPosition Position, ReadOnlyMemory<byte> State)? FindRemoval(long generation)
    {
        var file = FilesOf(generation).Removed;
        if (!File.Exists(file) || !SnapshotFormat.TryDecode(DurableFile.Read(file), out var position, out var state))
        {
            return null;
        }

        return (position, state);
    }

    public void Dispose() => _lock?.Dispose();

    private DataDirectoryException Damaged(string file, string what) =>
        new(path, file, $"{file}: {what} For the recovery procedure, see " +
            "docs/operations/disaster-recovery.md#replace-a-lost-data-directory.");

    private static MemberRecord? ReadRecord(DirectoryFiles files) =>
        File.Exists(files.Record) ? CheckedFile.Read(files.Record, ConsensusJson.Default.MemberRecord) : null;

    /// <summary>
    /// A peer's recorded epoch is valid only while that peer remains a voter and keeps its directory. A returning peer may have a new
    /// directory, and a member that has skipped a voter set cannot know which peers left and returned.
    /// </summary>
    private static void WritePeers(DirectoryFiles old, DirectoryFiles next, string[] previousVoters, VoterList voters)
    {
        if (File.Exists(old.Peers) && CheckedFile.Read(old.Peers, ConsensusJson.Default.DictionaryStringStorageEpoch) is { } peers)
        {
            var staying = peers.Where(peer => previousVoters.Contains(peer.Key) && voters.Keeps(peer.Key)).ToDictionary();
            CheckedFile.Write(next.Peers, staying, ConsensusJson.Default.DictionaryStringStorageEpoch);
        }
    }

    private DirectoryFiles FilesOf(long generation) =>
        generation == VoterList.First ? _files : new DirectoryFiles(_files.LogOf(generation));

    /// <summary>Deletes the files of earlier voter sets, and prevents this member from voting in the first set again.</summary>
    private void Retire(long generation)
    {
        if (ReadRecord(_files) is { OutdatedBy: null } record)
        {
            CheckedFile.Write(_files.Record, record with { OutdatedBy = MemberRecord.LaterVoterSet }, ConsensusJson.Default.MemberRecord);
        }

        var current = _files.LogOf(generation);
        BusyFiles.Retry(new SnapshotStore(_files.Snapshots).Clear);
        string[] obsolete = [_files.Raft, .. _files.FindLogs().Where(folder => folder != current)];
        foreach (var folder in obsolete.Where(Directory.Exists))
        {
            BusyFiles.Retry(() => Directory.Delete(folder, recursive: true));
        }

        foreach (var file in (ReadOnlySpan<string>)[_files.Progress, _files.HardState, _files.Peers, _files.Removed])
        {
            BusyFiles.Retry(() => File.Delete(file));
        }
    }
}
