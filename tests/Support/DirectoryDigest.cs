using System.Security.Cryptography;

namespace Failover.TestSupport;

/// <summary>Describes the files in a directory, so that a test can tell whether any was written.</summary>
internal static class DirectoryDigest
{
    /// <summary>Returns the path, write time and hash of every file that has none of the ignored names.</summary>
    public static string[] Of(string root, params string[] ignored) =>
    [
        .. Directory.EnumerateFiles(root, "*", SearchOption.AllDirectories)
            .Where(file => !ignored.Contains(Path.GetFileName(file)))
            .Order(StringComparer.Ordinal)
            .Select(file => $"{file} {File.GetLastWriteTimeUtc(file):O} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}"),
    ];

    /// <summary>The same for a data directory, without the files that hold no state, and the request for a recovery.</summary>
    public static string[] OfData(string directory) => Of(directory, "lock", "lock.holder", "disk-test", "recover", "recover.rejected");
}
