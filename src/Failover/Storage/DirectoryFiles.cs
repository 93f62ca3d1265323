namespace Failover.Storage;

/// <summary>The layout of a data directory.</summary>
internal sealed class DirectoryFiles(string path)
{
    /// <summary>The directory itself.</summary>
    public string Root => path;

    /// <summary>The folder of DotNext's log.</summary>
    public string Raft => Path.Combine(path, "raft");

    /// <summary>See <see cref="RaftStateFile"/>.</summary>
    public string RaftState => Path.Combine(Raft, "state");

    /// <summary>See <see cref="RaftCheckpointFile"/>.</summary>
    public string RaftCheckpoint => Path.Combine(Raft, "checkpoint");

    /// <summary>The folder of the snapshots.</summary>
    public string Snapshots => Path.Combine(path, "snapshots");

    /// <summary>See <see cref="MemberRecord"/>. It is written last, so a directory without it holds no persisted Raft state.</summary>
    public string Record => Path.Combine(path, "member");

    /// <summary>See <see cref="LogProgress"/>.</summary>
    public string Progress => Path.Combine(path, "progress");

    /// <summary>See <see cref="Storage.HardState"/>.</summary>
    public string HardState => Path.Combine(path, "promise");

    /// <summary>The peers' storage epochs.</summary>
    public string Peers => Path.Combine(path, "peers");

    /// <summary>Created by an operator to let this member rejoin without its earlier Raft state.</summary>
    public string Rejoin => Path.Combine(path, "rejoin");

    /// <summary>An operator's request that this member become the only voter, with the reason.</summary>
    public string Recover => Path.Combine(path, "recover");

    /// <summary>A <see cref="Recover"/> request that the member has rejected.</summary>
    public string RejectedRecovery => Path.Combine(path, "recover.rejected");

    /// <summary>The copy of the log that a recovery reads. It exists only during that read.</summary>
    public string RecoveryCopy => Path.Combine(path, "recover.copy");

    /// <summary>In the folder of a log: the first state of the voter set that continued without this member.</summary>
    public string Removed => Path.Combine(path, "removed");

    /// <summary>The addresses of the voters that this member's recoveries have left behind.</summary>
    public string FormerVoters => Path.Combine(path, "former-voters");

    /// <summary>Records that a recovery has replaced the history in this directory.</summary>
    public string Abandoned => Path.Combine(path, "abandoned");

    /// <summary>The voter set, once operators have changed it.</summary>
    public string Voters => Path.Combine(path, "voters");

    /// <summary>The log folder of a later voter set.</summary>
    public string LogOf(long generation) => Path.Combine(path, $"voters-{generation}");

    /// <summary>The existing log folders of later voter sets, excluding an operator's copies such as <c>voters-2.bak</c>.</summary>
    public IReadOnlyList<string> FindLogs() =>
    [
        .. Directory.EnumerateFileSystemEntries(path, "voters-*")
            .Where(entry => Path.GetFileName(entry)["voters-".Length..] is { Length: > 0 } number && number.All(char.IsAsciiDigit)),
    ];

    /// <summary>Returns the existing files and folders that hold the member's persistent state.</summary>
    public IReadOnlyList<string> FindStored() =>
    [
        .. ((string[])[Record, Progress, HardState, Peers, Voters, Rejoin, Raft, Snapshots]).Where(Path.Exists),
        .. FindLogs(),
    ];
}
