namespace Failover.Testing;

/// <summary>A directory that is deleted when the host is disposed.</summary>
internal sealed class TemporaryDirectory : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("failover-test-").FullName;

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
