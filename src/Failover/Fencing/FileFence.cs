using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Failover.Storage;

namespace Failover.Fencing;

/// <summary>
/// Prevents a former leader from writing files. A small fence file stores the highest term, and is locked during each write.
/// </summary>
/// <remarks>
/// Intended for local disks. On a network volume (NFS, SMB), a lock expires when its machine is paused or partitioned for about a minute;
/// see docs/guides/fencing.md for alternatives.
/// </remarks>
[SuppressMessage("ApiDesign", "RS0026", Justification = "No argument fits both overloads.")]
public static class FileFence
{
    // Fixed width, so that each term completely overwrites the previous one.
    private const string Format = "D19";
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(20);

    /// <summary>Limits the threads that flush when many partitions begin their terms at once.</summary>
    private static readonly SemaphoreSlim Flushes = new(16);

    /// <summary>Acquires the fence's lock and admits the writer, unless the fence has seen a higher term.</summary>
    /// <param name="path">
    /// The file that stores the term; use one per election. The file is created if necessary, but its directory must exist.
    /// </param>
    /// <param name="leadership">
    /// The writer's leadership: the one passed to its <see cref="LeaderService"/>, or returned by
    /// <see cref="ILeaderElection.WaitForLeadershipAsync"/> when the work began.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <returns>The lock. Dispose of it after writing. Until then all other writers wait, even while this process is paused.</returns>
    /// <exception cref="LeadershipLostException">The leadership ended before or during the wait.</exception>
    /// <exception cref="StaleTermException">The fence has seen a higher term.</exception>
    /// <exception cref="InvalidDataException">The file is not a fence file.</exception>
    /// <exception cref="IOException">The file cannot be read or written, or locks have no effect on it.</exception>
    public static Task<IDisposable> EnterAsync(string path, Leadership leadership, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(leadership);
        return EnterAsync(path, leadership.Term, leadership, cancellationToken);
    }

    /// <summary>Acquires the fence's lock and admits the writer, unless the fence has seen a higher term.</summary>
    /// <param name="path">
    /// The file that stores the term; use one per election. The file is created if necessary, but its directory must exist.
    /// </param>
    /// <param name="term">
    /// The writer's <see cref="Leadership.Term"/>. Do not use the term of <see cref="ILeaderElection.Current"/>, which may be the
    /// successor's.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <returns>The lock. Dispose of it after writing. Until then all other writers wait, even while this process is paused.</returns>
    /// <exception cref="StaleTermException">The fence has seen a higher term.</exception>
    /// <exception cref="InvalidDataException">The file is not a fence file.</exception>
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
        var file = await LockAsync(path, writer, cancellationToken).ConfigureAwait(false);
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
                await RaiseAsync(file, highest, term, cancellationToken).ConfigureAwait(false);
            }

            return file;
        }
        catch
        {
            await file.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private static async Task RaiseAsync(FileStream file, long highest, long term, CancellationToken cancellationToken)
    {
        await Flushes.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            await DiskThreads.RunAsync(() => Raise(file, highest, term, DiskFlush.File)).ConfigureAwait(false);
        }
        finally
        {
            Flushes.Release();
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

            await Task.Delay(RetryDelay, TimeProvider.System, cancellationToken).ConfigureAwait(false);
        }
    }

    private static string? FindLockingProblem(FileStream file)
    {
        if (ExclusiveFile.IsOpenToOthers(file.Name))
        {
            return ExclusiveFile.LockingProblem ?? "Some network volumes do not support locks: mount it with locks, or use a local disk.";
        }

        return LocalLocks.FindOption(file.SafeFileHandle) is { } option
            ? $"Its volume is mounted with the option '{option}', which hides locks from other machines. Mount it without that option."
            : null;
    }

    private static void EnsureLocked(FileStream file)
    {
        if (FindLockingProblem(file) is { } cause)
        {
            throw new IOException(
                $"Two leaders could write concurrently, because locks have no effect on the fence '{file.Name}'. {cause} For other ways " +
                "to fence files, see docs/guides/fencing.md#files-on-network-volumes.");
        }
    }

    private static long Read(FileStream file)
    {
        using var reader = new StreamReader(file, Encoding.ASCII, detectEncodingFromByteOrderMarks: false, leaveOpen: true);
        var text = reader.ReadToEnd().Trim();
        if (text.Length == 0)
        {
            return 0;
        }

        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var highest))
        {
            throw new InvalidDataException(
                $"'{file.Name}' does not contain the highest term of an election. Use a dedicated file for the fence.");
        }

        return highest;
    }
}
