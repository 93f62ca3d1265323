namespace Failover.Driver;

/// <summary>
/// Tracks which service provider belongs to the running host. All providers built from the same services share this object. A second
/// provider comes from a call to <c>BuildServiceProvider</c>, and its member never joins. Thread-safe.
/// </summary>
internal sealed class HostOwner
{
    private HostStart? _owner;
    private int _users;

    /// <summary>Records that a provider's services are in use.</summary>
    /// <returns>Whether the host belongs to a different provider.</returns>
    public bool AddUser(HostStart start)
    {
        Interlocked.Increment(ref _users);
        return IsAnother(start);
    }

    /// <summary>Records that this provider's host is starting.</summary>
    /// <returns>Whether the services of other providers are in use.</returns>
    public bool Own(HostStart start)
    {
        Volatile.Write(ref _owner, start);
        return Volatile.Read(ref _users) > 1;
    }

    /// <summary>Whether the running host belongs to a different provider.</summary>
    public bool IsAnother(HostStart start) => Volatile.Read(ref _owner) is { } owner && owner != start;
}
