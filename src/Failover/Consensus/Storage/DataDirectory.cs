using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Consensus;

/// <summary>
/// The data directory of a member, opened, locked and checked. What DotNext stores there without checksums is compared
/// with records of our own, which are written before anything is promised to another member.
/// </summary>
/// <remarks>See docs/design/storage.md for the reasons.</remarks>
internal sealed class DataDirectory : IDisposable
{
    private readonly Lock _recordLock = new();
    private readonly DirectoryFiles _files;
    private readonly string _path;
    private readonly DirectoryLock _lock;
    private ProgressFile? _progress;
    private volatile MemberRecord? _record;

    private DataDirectory(string path, DirectoryLock directoryLock, DiskWatch? disk)
    {
        _path = path;
        _files = new DirectoryFiles(path);
        _lock = directoryLock;
        Disk = disk ?? new DiskWatch(path, TimeProvider.System, NullLogger.Instance);
        Snapshots = new SnapshotStore(_files.Snapshots);
    }

    /// <summary>The folder of DotNext's log.</summary>
    public string RaftPath => _files.Raft;

    public string RaftStatePath => _files.RaftState;

    public string MemberRecordPath => _files.Record;

    /// <summary>What this member remembers of the others' marks.</summary>
    public string PeersPath => _files.Peers;

    public SnapshotStore Snapshots { get; }

    /// <summary>Is to know of each write that the member waits for.</summary>
    public DiskWatch Disk { get; }

    /// <summary>The newest snapshot that is sound, with the state in it.</summary>
    public (StoredSnapshot Snapshot, ReadOnlyMemory<byte> State)? Newest { get; private set; }

    /// <summary>What is on disk. Safe to read from any thread.</summary>
    public MemberRecord Record => _record!;

    /// <summary>What this member had promised when the directory was opened.</summary>
    public Promise Promised { get; private set; } = new(0, null);

    public ProgressFile Progress => _progress ?? throw new ObjectDisposedException(nameof(DataDirectory));

    /// <summary>
    /// Whether an operator lets this member come back without all that it promised, by a file of that name, because the way back was
    /// followed. True for the whole life of the process.
    /// </summary>
    public bool IsRejoining { get; private set; }

    /// <summary>Locks and checks the directory; creates it when there is none.</summary>
    /// <exception cref="DataDirectoryException">It is in use, another member's, damaged, or the operating system refuses it.</exception>
    public static DataDirectory Open(ConsensusSettings settings, DiskWatch? disk = null)
    {
        var path = Path.GetFullPath(settings.DataDirectory);
        try
        {
            var isMoved = EarlierDirectory.TryMove(settings.EarlierDirectory, path);
            Create(path);
            var directory = new DataDirectory(path, isMoved ? EarlierDirectory.Lock(path) : DirectoryLock.Acquire(path), disk);
            try
            {
                directory.Load(settings);
                return directory;
            }
            catch
            {
                directory.Dispose();
                throw;
            }
        }
        catch (Exception error) when (StorageErrors.IsRefusal(error))
        {
            throw StorageErrors.Unusable(path, error);
        }
    }

    /// <summary>Returns the name of the member that a directory belongs to, which another process may have open; null if it is unknown.</summary>
    public static string? FindOwner(string path)
    {
        try
        {
            return CheckedFile.Read(new DirectoryFiles(path).Record, ConsensusJson.Default.MemberRecord)?.Member;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Says why the log did not open: the operating system refused something, or the files are not what they were.</summary>
    public DataDirectoryException NotOpened(Exception error) => StorageErrors.IsRefusal(error)
        ? StorageErrors.Unusable(_path, error)
        : Damaged(RaftPath, "The log does not match its checksums, or parts of it are missing.", error);

    /// <summary>Refuses a disk that has no room for the first entry: better now than as the leader.</summary>
    public void EnsureSpace(long free)
    {
        if (free < DiskSpace.MinFree)
        {
            throw StorageErrors.Unusable(
                _path, new IOException($"its disk has {free / 1024} KiB left, and {DiskSpace.MinFree / 1024} KiB are needed"));
        }
    }

    /// <summary>Says what is wrong with the directory, and where the way back is described.</summary>
    public DataDirectoryException Damaged(string path, string what, Exception? cause = null) => new(
        _path,
        path,
        $"{path}: {what} This member does not start, because it could break what it promised the other members. " +
        "The way back is described in docs/operations/disaster-recovery.md#replace-a-lost-data-directory.",
        cause);

    /// <summary>Says that the directory lacks something that this member had promised, as another member remembers.</summary>
    public DataDirectoryException Outdated(string member) => new(
        _path,
        MemberRecordPath,
        $"The data directory {_path} is older than what this member promised: member '{member}' remembers more of it. It was emptied, " +
        "or replaced by an older copy, such as a backup. This member does not start, because it could break what it promised the other " +
        "members. The way back is described in docs/operations/disaster-recovery.md#replace-a-lost-data-directory.");

    /// <summary>Says that the other members have begun a history of their own, without the one that this directory holds.</summary>
    public DataDirectoryException BegunElsewhere(IEnumerable<string> members) => new(
        _path,
        MemberRecordPath,
        $"The data directory {_path} holds the history of a member that was alone, " +
        $"and {string.Join(" and ", members.Order(StringComparer.Ordinal))} have begun without it, perhaps with lower terms than were " +
        "used before. To go on with the history of this member, stop all members, move the data directories of the others away, " +
        "and start this member first. To go on without it, move this directory away, and start this member again.");

    /// <summary>Writes the record with a new mark. Safe to call from any thread.</summary>
    /// <exception cref="IOException">It could not be written; nothing more may be sent.</exception>
    public MemberRecord Keep(Func<MemberRecord, MemberRecord> change)
    {
        lock (_recordLock)
        {
            using var write = Disk.Begin();
            var record = change(Record).WithNewMark();
            CheckedFile.Write(MemberRecordPath, record, ConsensusJson.Default.MemberRecord);
            return _record = record;
        }
    }

    /// <summary>Opens the file that <see cref="Promised"/> was read from.</summary>
    public PromiseFile OpenPromises() => new(_files.Promise);

    /// <summary>Lets earlier releases find a promise where they look for it.</summary>
    public void CopyPromise(Promise promise)
    {
        try
        {
            RaftStateFile.Write(RaftStatePath, promise);
        }
        catch (IOException) when (OperatingSystem.IsWindows())
        {
            // DotNext keeps the file to itself. It is written when the log has closed.
        }
    }

    /// <summary>The next start is a usual one again.</summary>
    public void EndRejoining() => DurableFile.Delete(_files.Rejoin);

    public void Dispose()
    {
        _progress?.Dispose();
        _progress = null;
        _lock.Dispose();
    }

    private static void Create(string path)
    {
        try
        {
            DurableFile.CreateDirectory(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Whatever the reason: also a file where a folder would have to be.
            throw StorageErrors.Unusable(path, error);
        }
    }

    private void Load(ConsensusSettings settings)
    {
        if (!File.Exists(MemberRecordPath))
        {
            Initialize(settings);
        }

        _record = CheckedFile.Read(MemberRecordPath, ConsensusJson.Default.MemberRecord)
            ?? throw Damaged(MemberRecordPath, "The record of this member does not match its checksum.");
        var wasAlone = WasAlone(settings);
        if (!wasAlone)
        {
            CheckOwner(settings);
        }

        IsRejoining = File.Exists(_files.Rejoin);
        if (Record.OutdatedBy is { } other && !IsRejoining)
        {
            throw Outdated(other);
        }

        CheckPromises();
        var progress = File.Exists(_files.Progress)
            ? ProgressFile.Read(_files.Progress)
                ?? throw Damaged(_files.Progress, "The record of the log's progress does not match its checksum.")
            : throw Damaged(_files.Progress, "The record of the log's progress is missing.");
        LoadSnapshot(progress);
        CheckLog(progress);
        DurableFile.CreateDirectory(RaftPath);
        RaftPageFiles.Complete(RaftPath);
        _progress = new ProgressFile(_files.Progress, progress);

        // From here on this directory and any copy of it go different ways.
        Keep(record => wasAlone ? record.AsOneOf(settings.Self, NamesOf(settings), progress.LastIndex) : record);
    }

    // No other member was promised anything, so this one may get a name and other members, who take over its history (docs/design/membership.md).
    private bool WasAlone(ConsensusSettings settings) =>
        Record.ClusterId == settings.ClusterId
        && Record.Members is [var alone]
        && (alone == settings.Self || alone == settings.LoneMember)
        && !Record.Members.SequenceEqual(NamesOf(settings));

    private void Initialize(ConsensusSettings settings)
    {
        if (Directory.Exists(RaftPath) || Snapshots.Exists)
        {
            throw Damaged(MemberRecordPath, "The record of this member is missing, although the directory holds a log.");
        }

        // Whoever created the directory may not have flushed its name.
        DiskFlush.Name(_path);
        ProgressFile.Create(_files.Progress);
        var record = new MemberRecord(settings.ClusterId, settings.Self, 0, null, NamesOf(settings), [new Mark(1, Guid.NewGuid())]);
        CheckedFile.Write(MemberRecordPath, record, ConsensusJson.Default.MemberRecord);
    }

    private void CheckOwner(ConsensusSettings settings)
    {
        if (Record.ClusterId != settings.ClusterId || Record.Member != settings.Self)
        {
            throw StorageErrors.Foreign(_path, MemberRecordPath, Record, settings.ClusterId, settings.Self);
        }

        if (!Record.Members.SequenceEqual(NamesOf(settings)))
        {
            throw new DataDirectoryException(
                _path,
                MemberRecordPath,
                $"The data directory {_path} is that of a cluster with the members {string.Join(", ", Record.Members)}, " +
                $"but configured are {string.Join(", ", NamesOf(settings))}. " +
                "With another list this member could find a majority of its own, and lead beside another leader. " +
                "Configure the members that the cluster has; their addresses may change, their names may not. " +
                "To change who votes, use 'failover members' while the cluster runs (docs/operations/membership.md)." +
                (Record is { RaftTerm: 0, History: null }
                    ? " If that list was a mistake, and the cluster has not begun yet, stop every member that was started with it, and " +
                        "delete their data directories: they hold nothing."
                    : ""));
        }
    }

    private static string[] NamesOf(ConsensusSettings settings) => [.. settings.Members.Keys.Order(StringComparer.Ordinal)];

    /// <summary>
    /// Finds out what was promised. The file of this release is written first; of the copies for earlier ones a crash may leave any state. But
    /// an earlier release may have run since, and then its file is newer.
    /// </summary>
    private void CheckPromises()
    {
        var own = File.Exists(_files.Promise)
            ? PromiseFile.Read(_files.Promise) ?? throw Damaged(_files.Promise, "The record of this member's vote does not match its checksum.")
            : null;
        var copy = RaftStateFile.Read(RaftStatePath);
        var recorded = new Promise(Record.RaftTerm, Record.Vote);
        Promised = own is not null && (copy is null || !IsNewer(copy, own)) ? own : copy ?? new Promise(0, null);
        if (own is null && copy is null && recorded != Promised)
        {
            throw Damaged(RaftStatePath, $"The file is missing or cut short; Raft term {Record.RaftTerm} was promised.");
        }

        if (Promised.RaftTerm < Record.RaftTerm)
        {
            throw Damaged(RaftStatePath, $"It says Raft term {Promised.RaftTerm}, but Raft term {Record.RaftTerm} was promised.");
        }

        if (RaftTermGuard.IsTooFarAhead(Promised.RaftTerm, Record.RaftTerm))
        {
            throw Damaged(
                RaftStatePath,
                $"It says Raft term {Promised.RaftTerm}, implausibly far beyond {Record.RaftTerm}, the last that was used.");
        }

        if (Promised.RaftTerm == Record.RaftTerm && Record.Vote is not null && Promised.Vote != Record.Vote)
        {
            throw Damaged(RaftStatePath, $"Its vote in Raft term {Promised.RaftTerm} is not the one that was given.");
        }

        if (own != Promised)
        {
            PromiseFile.Create(_files.Promise, Promised);
        }

        static bool IsNewer(Promise one, Promise other) =>
            one.RaftTerm > other.RaftTerm || (one.RaftTerm == other.RaftTerm && other.Vote is null && one.Vote is not null);
    }

    private void LoadSnapshot(LogProgress progress)
    {
        Newest = Snapshots.LoadNewest();
        var index = Newest?.Snapshot.Index ?? 0;
        if (index < progress.InstalledSnapshot)
        {
            throw Damaged(
                Snapshots.Path,
                $"The log begins after entry {progress.InstalledSnapshot}, but the newest sound snapshot is of entry {index}.");
        }
    }

    private void CheckLog(LogProgress progress)
    {
        var snapshotIndex = Newest?.Snapshot.Index ?? 0;
        var stored = RaftCheckpointFile.Read(_files.RaftCheckpoint);
        var (commitIndex, lastIndex) = stored ?? (0, 0);
        if (Math.Max(lastIndex, snapshotIndex) < progress.LastIndex || commitIndex < 0 || lastIndex < 0)
        {
            throw Damaged(
                _files.RaftCheckpoint,
                stored is null
                    ? $"The file is missing or cut short; entries up to {progress.LastIndex} were acknowledged."
                    : $"It says that the log ends at entry {lastIndex}, but entries up to {progress.LastIndex} were acknowledged.");
        }

        // What lies beyond our record was never acknowledged: it was left by a crash between two writes, or by damage.
        if (lastIndex > progress.LastIndex || commitIndex > progress.CommitIndex)
        {
            RaftCheckpointFile.Write(
                _files.RaftCheckpoint,
                Math.Min(commitIndex, progress.CommitIndex),
                Math.Min(lastIndex, progress.LastIndex));
        }
    }
}
