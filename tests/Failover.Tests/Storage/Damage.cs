namespace Failover.Tests.Storage;

/// <summary>A kind of file corruption.</summary>
public enum Damage
{
    Deleted,
    Emptied,
    Halved,
}
