namespace Failover.Hosting;

/// <summary>
/// A temporary data directory. A killed process leaves its directory behind, and a crash loop would fill the disk, so each process removes
/// the stale ones.
/// </summary>
internal sealed class WarmUpDirectory : IDisposable
{
    public const string Prefix = "failover-warm-up-";

    /// <summary>The age at which a directory is stale: several times the longest warm-up.</summary>
    private static readonly TimeSpan MaxUseTime = TimeSpan.FromMinutes(5);

    public WarmUpDirectory()
    {
        var oldest = TimeProvider.System.GetUtcNow().UtcDateTime - MaxUseTime;
        var existing = new DirectoryInfo(System.IO.Path.GetTempPath()).GetDirectories($"{Prefix}*");
        foreach (var stale in existing.Where(directory => directory.LastWriteTimeUtc < oldest))
        {
            TryDelete(stale.FullName);
        }

        Path = Directory.CreateTempSubdirectory(Prefix).FullName;
    }

    public string Path { get; }

    public void Dispose() => TryDelete(Path);

    private static void TryDelete(string directory)
    {
        try
        {
            Directory.Delete(directory, recursive: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // It belongs to another user, or another process is removing it.
        }
    }
}
