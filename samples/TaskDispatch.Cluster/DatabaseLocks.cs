using System.Diagnostics;
using System.Globalization;
using Microsoft.Data.Sqlite;
using static SQLitePCL.raw;

namespace TaskDispatch.Cluster;

/// <summary>Detects whether a frozen process blocks other writers of an SQLite file. Not thread-safe.</summary>
internal sealed class DatabaseLocks : IDisposable
{
    /// <summary>
    /// In WAL mode, SQLite locks single bytes of the -shm file: 120 is the write lock, 121 is the checkpoint lock, and the following bytes
    /// are locks that a checkpoint waits for (https://sqlite.org/walformat.html, "Locking Matrix").
    /// </summary>
    public const int WriteByte = 120;

    private const int LastByte = 127;

    /// <summary>Longer than a running process ever holds a lock continuously.</summary>
    private static readonly TimeSpan MaxWriteTime = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    private readonly SqliteConnection _connection;

    public DatabaseLocks(string connectionString)
    {
        _connection = new SqliteConnection(connectionString);
        _connection.Open();

        // Use the raw API, because the provider's commands wait at least one second for a lock.
        _ = sqlite3_busy_timeout(_connection.Handle, 0);
    }

    /// <summary>Returns the exclusive locks that a frozen process holds. Outside Linux, only the write lock can be detected.</summary>
    public async Task<IReadOnlyList<int>> HeldByAsync(int process, CancellationToken cancellationToken) =>
        OperatingSystem.IsLinux()
            ? [.. (await File.ReadAllLinesAsync("/proc/locks", cancellationToken)).Select(line => LockOf(process, line)).OfType<int>()]
            : await CanWriteAsync(cancellationToken) ? [] : [WriteByte];

    public void Dispose() => _connection.Dispose();

    /// <summary>Parses a line of /proc/locks, such as <c>1: POSIX  ADVISORY  WRITE 4711 08:01:131073 120 120</c>.</summary>
    private static int? LockOf(int process, string line) =>
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, "POSIX", _, "WRITE", var holder, _, var from, _]
        && holder == process.ToString(CultureInfo.InvariantCulture)
        && int.TryParse(from, NumberStyles.None, CultureInfo.InvariantCulture, out var first)
        && first is >= WriteByte and <= LastByte
            ? first
            : null;

    private async Task<bool> CanWriteAsync(CancellationToken cancellationToken)
    {
        for (var waiting = Stopwatch.StartNew();
            waiting.Elapsed < MaxWriteTime;
            await Task.Delay(PollInterval, TimeProvider.System, cancellationToken))
        {
            if (sqlite3_exec(_connection.Handle, "BEGIN IMMEDIATE") == SQLITE_OK)
            {
                _ = sqlite3_exec(_connection.Handle, "ROLLBACK");
                return true;
            }
        }

        return false;
    }
}
