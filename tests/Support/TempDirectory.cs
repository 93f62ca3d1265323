namespace Failover.TestSupport;

/// <summary>An empty directory that is deleted with its contents on disposal.</summary>
internal sealed class TempDirectory : IDisposable
{
    public string FullName { get; } = Directory.CreateTempSubdirectory("failover-test-").FullName;

    /// <summary>The path of a file or directory in it.</summary>
    public string PathOf(params string[] names) => Path.Combine([FullName, .. names]);

    public override string ToString() => FullName;

    public void Dispose()
    {
        // Windows does not delete read-only files, such as git's objects.
        foreach (var file in OperatingSystem.IsWindows() ? new DirectoryInfo(FullName).GetFiles("*", SearchOption.AllDirectories) : [])
        {
            if (file.IsReadOnly)
            {
                file.IsReadOnly = false;
            }
        }

        Directory.Delete(FullName, recursive: true);
    }
}
