using Failover.Elections;

namespace Failover.Promotion;

/// <summary>A candidate that may not be promoted now, and why.</summary>
internal sealed record Exclusion(string Member, Ineligibility Why)
{
    public string Reason => Why.Describe();

    public bool CanForce => Why.CanForce;
}
