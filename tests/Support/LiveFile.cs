namespace Failover.TestSupport;

/// <summary>Reads a file that is open for writing, which <see cref="File.ReadLines(string)"/> cannot do on Windows.</summary>
internal static class LiveFile
{
    /// <summary>Returns the complete lines, without one that is still being written.</summary>
    public static string[] ReadLines(string path)
    {
        using var reader = new StreamReader(File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd().Split('\n')[..^1];
    }
}
