using System.Globalization;
using Failover.Simulation.Model;

namespace Failover.Simulation.Faults;

/// <summary>
/// A fault or an operator action. Times are in microseconds of true time. <c>Host</c> is the target unless the fault hits the leader,
/// <c>Other</c> is a second host, and the meaning of <c>Detail</c> depends on the kind.
/// </summary>
internal sealed record Fault(long At, FaultKind Kind, int Host, int Other, long Duration, int Detail, int Id)
{
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{At / 1000.0,12:F3} ms  {Kind} {WorldSettings.NameOf(Host)} (other {WorldSettings.NameOf(Other)}, {Duration / 1000} ms, detail {Detail}, op-{Id})");
}
