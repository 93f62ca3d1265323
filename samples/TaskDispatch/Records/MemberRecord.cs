using System.Text.Json;
using Failover;
using TaskDispatch.Store;

namespace TaskDispatch.Records;

/// <summary>
/// Records this process's actions and observations in its own JSON Lines file, which the demo and the tests check afterwards. Each line is
/// a single unbuffered write, so a killed process loses at most the line it was writing. Thread-safe.
/// </summary>
/// <remarks>
/// Every timestamp is taken <em>before</em> <see cref="Leadership.IsHeld"/> is read. A leadership that is still held afterwards was also
/// held at the timestamp, however long the process was paused in between. The opposite order would prove nothing.
/// </remarks>
public sealed class MemberRecord : IDisposable
{
    /// <summary>The minimum interval between recorded acts, which limits them to 200 lines per second.</summary>
    private const long ActSpacingNanoseconds = 5_000_000;

    private readonly Lock _lock = new();
    private readonly string _member;
    private readonly FileStream _file;
    private long _lastActNanoseconds = long.MinValue / 2;

    /// <summary>Creates the file and records the start of the process.</summary>
    /// <param name="directory">The directory for the file. It is created if necessary.</param>
    /// <param name="member">The name of this member.</param>
    /// <exception cref="IOException">The file cannot be created.</exception>
    public MemberRecord(string directory, string member)
    {
        _member = member;
        Directory.CreateDirectory(directory);
        var now = BootClock.NowNanoseconds;
        Process = $"{member}-{now}-{Environment.ProcessId}";
        FilePath = Path.Combine(directory, Process + ".jsonl");
        // Without a buffer each write goes straight to the operating system.
        _file = new FileStream(FilePath, FileMode.CreateNew, FileAccess.Write, FileShare.Read, bufferSize: 0);
        Write(Line(RecordKind.Started, now));
    }

    /// <summary>The unique name of this process: member name, start time and process ID.</summary>
    public string Process { get; }

    /// <summary>The path of this process's record file.</summary>
    public string FilePath { get; }

    public void LeaderSeen(ElectionSnapshot snapshot) => Write(Line(RecordKind.LeaderSeen, BootClock.NowNanoseconds) with
    {
        Election = snapshot.Election,
        Term = snapshot.Term,
        Leader = snapshot.Leader?.Member,
    });

    public void LeadershipBegan(Leadership leadership)
    {
        lock (_lock)
        {
            _lastActNanoseconds = long.MinValue / 2; // The first act of a term is always written.
        }

        Write(LeadershipLine(RecordKind.LeadershipBegan, leadership));
    }

    public void LeadershipEnded(Leadership leadership) => Write(LeadershipLine(RecordKind.LeadershipEnded, leadership));

    /// <summary>Records an accepted write. Call it immediately after the write. Acts in quick succession are sampled.</summary>
    /// <param name="leadership">The leadership under which the write was made.</param>
    /// <param name="operation">The name of the operation.</param>
    /// <param name="beganNanoseconds">The timestamp taken before the <see cref="Leadership.IsHeld"/> check that preceded the write.</param>
    public void Act(Leadership leadership, string operation, long beganNanoseconds)
    {
        var ended = BootClock.NowNanoseconds;
        var heldAtEnd = leadership.IsHeld;
        lock (_lock)
        {
            if (beganNanoseconds - _lastActNanoseconds < ActSpacingNanoseconds)
            {
                return;
            }

            _lastActNanoseconds = beganNanoseconds;
        }

        Write(Line(RecordKind.Act, beganNanoseconds) with
        {
            Election = leadership.Election,
            Term = leadership.Term,
            Held = true,
            EndNanoseconds = ended,
            HeldAtEnd = heldAtEnd,
            Operation = operation,
        });
    }

    public void Refused(StaleTermException stale) => Write(Line(RecordKind.Refused, BootClock.NowNanoseconds) with
    {
        Election = stale.Fence.Election,
        Term = stale.Fence.Term,
        HighestTerm = stale.HighestTerm,
        Operation = stale.Operation,
    });

    public void Enqueued(string clientKey) =>
        Write(Line(RecordKind.Enqueued, BootClock.NowNanoseconds) with { ClientKey = clientKey });

    public void LeaseRenewed(Leadership leadership, long atNanoseconds, long untilNanoseconds) =>
        Write(Line(RecordKind.LeaseRenewed, atNanoseconds) with
        {
            Election = leadership.Election,
            Term = leadership.Term,
            EndNanoseconds = untilNanoseconds,
        });

    public void Raft(RaftEvent step, long atNanoseconds) => Write(Line(RecordKind.Raft, atNanoseconds) with { Raft = step });

    public void Dispose()
    {
        lock (_lock)
        {
            _file.Dispose();
        }
    }

    private RecordLine LeadershipLine(RecordKind kind, Leadership leadership) => Line(kind, BootClock.NowNanoseconds) with
    {
        Election = leadership.Election,
        Term = leadership.Term,
        Held = leadership.IsHeld,
    };

    private RecordLine Line(RecordKind kind, long atNanoseconds) => new()
    {
        AtNanoseconds = atNanoseconds,
        Kind = kind,
        Member = _member,
        Process = Process,
    };

    private void Write(RecordLine line)
    {
        byte[] bytes = [.. JsonSerializer.SerializeToUtf8Bytes(line, RecordJson.Default.RecordLine), (byte)'\n'];
        lock (_lock)
        {
            _file.Write(bytes);
        }
    }
}
