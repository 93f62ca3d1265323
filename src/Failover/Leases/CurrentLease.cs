namespace Failover.Leases;

/// <summary>Holds the lease of this member's current session. Thread-safe.</summary>
internal sealed class CurrentLease
{
    private volatile bool _hasBeenGranted;

    /// <summary>The lease; null while this member has no session.</summary>
    public SessionLease? Value
    {
        get => Volatile.Read(ref field);
        set
        {
            _hasBeenGranted |= value is not null;
            Volatile.Write(ref field, value);
        }
    }

    /// <summary>Whether this process has ever had a lease.</summary>
    public bool HasBeenGranted => _hasBeenGranted;
}
