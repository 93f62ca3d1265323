namespace Failover.TestSupport;

/// <summary>The repository that this was built from.</summary>
internal static class Repository
{
    public static string Root { get; } = FindRoot();

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Failover.sln")))
        {
            folder = folder.Parent ?? throw new InvalidOperationException("This runs outside of the repository.");
        }

        return folder.FullName;
    }
}
