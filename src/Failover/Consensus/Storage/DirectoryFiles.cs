namespace Failover.Consensus;

/// <summary>What is where in a data directory.</summary>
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

    /// <summary>See <see cref="MemberRecord"/>. It is written last: a directory without it holds nothing that was ever promised.</summary>
    public string Record => Path.Combine(path, "member");

    /// <summary>See <see cref="LogProgress"/>.</summary>
    public string Progress => Path.Combine(path, "progress");

    /// <summary>See <see cref="Consensus.Promise"/>.</summary>
    public string Promise => Path.Combine(path, "promise");

    /// <summary>What this member remembers of the others' marks.</summary>
    public string Peers => Path.Combine(path, "peers");

    /// <summary>An operator's word that this member may come back without all that it promised.</summary>
    public string Rejoin => Path.Combine(path, "rejoin");

    /// <summary>An operator's word that this member is to go on alone, with the reason.</summary>
    public string Recover => Path.Combine(path, "recover");

    /// <summary>A <see cref="Recover"/> request that the member has rejected.</summary>
    public string RejectedRecovery => Path.Combine(path, "recover.rejected");

    /// <summary>The addresses of the voters that this member's recoveries have left behind.</summary>
    public string FormerVoters => Path.Combine(path, "former-voters");

    /// <summary>Records that a recovery has replaced the history in this directory.</summary>
    public string Abandoned => Path.Combine(path, "abandoned");

    /// <summary>The list of members that vote, once operators have changed it.</summary>
    public string Voters => Path.Combine(path, "voters");

    /// <summary>The folder of the log that a later list of members keeps.</summary>
    public string LogOf(long generation) => Path.Combine(path, $"voters-{generation}");

    /// <summary>The existing log folders of later voter sets. An operator's copy, such as <c>voters-2.bak</c>, is not one of them.</summary>
    public IReadOnlyList<string> FindLogs() =>
    [
        .. Directory.EnumerateFileSystemEntries(path, "voters-*")
            .Where(entry => Path.GetFileName(entry)["voters-".Length..] is { Length: > 0 } number && number.All(char.IsAsciiDigit)),
    ];

    /// <summary>The files and folders in which a member stores what it must not forget, as far as they are there.</summary>
    public IReadOnlyList<string> FindStored() =>
    [
        .. ((string[])[Record, Progress, Promise, Peers, Voters, Rejoin, Raft, Snapshots]).Where(Path.Exists),
        .. FindLogs(),
    ];
}
