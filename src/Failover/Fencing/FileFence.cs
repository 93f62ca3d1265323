using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Failover.Consensus;

namespace Failover.Fencing;

/// <summary>
/// Keeps a leader that was replaced from writing files. A small file beside them remembers the highest term, and is locked while somebody
/// writes.
/// </summary>
/// <remarks>
/// For local disks. On a network volume (NFS, SMB) a lock ends when its machine is paused or cut off for about a minute; docs/guides/fencing.md
/// says what to do there.
/// </remarks>
[SuppressMessage("ApiDesign", "RS0026", Justification = "No argument fits both overloads.")]
public static class FileFence
{
    // As long for every term, so that each overwrites the last in one piece.
    private const string Format = "D19";
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Waits until nobody else writes, and admits the writer, if no higher term was seen.</summary>
    /// <param name="path">The file that remembers the term, one for each election. It is created; its directory is not.</param>
    /// <param name="leadership">
    /// The writer's leadership: what its <see cref="LeaderService"/> was given, or what
    /// <see cref="ILeaderElection.WaitForLeadershipAsync"/> returned when the work began.
    /// </param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>What to dispose of when the files are written: until then all others wait, also while this process is paused.</returns>
    /// <exception cref="LeadershipLostException">The leadership is over, or ended during the wait.</exception>
    /// <exception cref="StaleTermException">A higher term was seen.</exception>
    /// <exception cref="InvalidDataException">The file is something else.</exception>
    /// <exception cref="IOException">The file cannot be read or written, or locks have no effect on it.</exception>
    public static Task<IDisposable> EnterAsync(string path, Leadership leadership, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(leadership);
        return EnterAsync(path, leadership.Term, leadership, cancellationToken);
    }

    /// <summary>Waits until nobody else writes, and admits the writer, if no higher term was seen.</summary>
    /// <param name="path">The file that remembers the term, one for each election. It is created; its directory is not.</param>
    /// <param name="term">
    /// The writer's <see cref="Leadership.Term"/>. Not that of <see cref="ILeaderElection.Current"/>, which may be the successor's.
    /// </param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>What to dispose of when the files are written: until then all others wait, also while this process is paused.</returns>
    /// <exception cref="StaleTermException">A higher term was seen.</exception>
    /// <exception cref="InvalidDataException">The file is something else.</exception>
    /// <exception cref="IOException">The file cannot be read or written, or locks have no effect on it.</exception>
    public static Task<IDisposable> EnterAsync(string path, long term, CancellationToken cancellationToken = default) =>
        EnterAsync(path, term, writer: null, cancellationToken);

    /// <summary>Persists a higher term. Tests replace <paramref name="flush"/>.</summary>
    internal static void Raise(FileStream file, long highest, long term, Action<FileStream> flush)
    {
        try
        {
            Write(term);
            flush(file);
            if (highest == 0)
            {
                DiskFlush.Name(file.Name);
            }
        }
        catch (IOException)
        {
            // Otherwise the next attempt would read its own term from the page cache, and be admitted without a flush.
            Write(highest);
            throw;
        }

        void Write(long value) =>
            RandomAccess.Write(file.SafeFileHandle, Encoding.ASCII.GetBytes(value.ToString(Format, CultureInfo.InvariantCulture)), 0);
    }

    private static async Task<IDisposable> EnterAsync(string path, long term, Leadership? writer, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        ArgumentOutOfRangeException.ThrowIfLessThan(term, 1);
        var file = await LockAsync(path, writer, cancellationToken);
        try
        {
            EnsureLocked(file);
            var highest = Read(file);
            if (highest > term)
            {
                throw new StaleTermException(term, highest, writer);
            }

            if (highest < term)
            {
                Raise(file, highest, term, DiskFlush.File);
            }

            return file;
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    private static async Task<FileStream> LockAsync(string path, Leadership? writer, CancellationToken cancellationToken)
    {
        while (true)
        {
            writer?.ThrowIfLost();
            if (ExclusiveFile.TryOpen(path, out _) is { } file)
            {
                return file;
            }

            await Task.Delay(Pause, TimeProvider.System, cancellationToken);
        }
    }

    private static void EnsureLocked(FileStream file)
    {
        var cause = !ExclusiveFile.IsOpenToOthers(file.Name)
            ? LocalLocks.FindOption(file.SafeFileHandle) is { } option
                ? $"Its volume is mounted with the option '{option}', so that other machines do not see them: mount it without."
                : null
            : ExclusiveFile.TurnedOff ?? "Some network volumes do not support locks: mount it with locks, or use a local disk.";
        if (cause is not null)
        {
            throw new IOException(
                $"Nothing keeps two leaders from writing at once: locks have no effect on the fence '{file.Name}'. {cause} " +
                "Other ways to fence files are in docs/guides/fencing.md#files-on-network-volumes.");
        }
    }

    private static long Read(FileStream file)
    {
        using var reader = new StreamReader(file, Encoding.ASCII, detectEncodingFromByteOrderMarks: false, leaveOpen: true);
        var text = reader.ReadToEnd().Trim();
        return text.Length == 0 ? 0
            : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var highest) ? highest
            : throw new InvalidDataException(
                $"'{file.Name}' holds something else than the highest term of an election. Give the fence a file of its own.");
    }
}
