using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Distinguishes missing files from files that this process cannot reach. <see cref="File.Exists"/> returns false for both, which would
/// make a sound directory look empty or damaged.
/// </summary>
internal static class DirectoryAccess
{
    /// <exception cref="ExaminationException">The directory or one of its entries is behind a link that cannot be followed.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not enter the directory or one of its parents.</exception>
    public static void Check(DirectoryFiles files)
    {
        for (var step = files.Root; step is not null; step = Path.GetDirectoryName(step))
        {
            CheckLink(step);
        }

        try
        {
            _ = File.GetAttributes(files.Record);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            // Really missing, which the examination reports.
        }

        if (!Directory.Exists(files.Root))
        {
            return;
        }

        foreach (var path in files.FindStored())
        {
            CheckLink(path);
        }
    }

    private static void CheckLink(string path)
    {
        if (new FileInfo(path).LinkTarget is { } target && !HasTarget(path))
        {
            throw new ExaminationException(
                $"{path} is a link to {target}, which does not exist here or which this user may not access. Run this command where the " +
                "target is mounted, as the member's user, or as root if the member is a systemd service with DynamicUser.");
        }
    }

    private static bool HasTarget(string link)
    {
        try
        {
            return Directory.Exists(link) || File.ResolveLinkTarget(link, returnFinalTarget: true) is { Exists: true };
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
