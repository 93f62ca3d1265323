namespace Failover.Leases;

/// <summary>Holds the lease of this member's current session. Thread-safe.</summary>
internal sealed class CurrentLease
{
    /// <summary>The lease; null while this member has no session.</summary>
    public SessionLease? Value
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }
}
