namespace Failover.Chaos.Faults;

internal enum FileDamage
{
    Deleted,
    Emptied,
    CutInHalf,
    Zeroed,
    ZeroedAtStart,
    ZeroedInMiddle,
    ZeroedAtEnd,
    BitFlippedAtStart,
    BitFlippedInMiddle,
    BitFlippedAtEnd,
}
