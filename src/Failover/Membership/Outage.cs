namespace Failover.Membership;

/// <summary>Why this member cannot lead.</summary>
/// <param name="Text">The explanation for users.</param>
/// <param name="UnreachableVoters">The voters that do not respond, if that is the cause; otherwise null.</param>
internal sealed record Outage(string Text, IReadOnlyList<string>? UnreachableVoters = null)
{
    public bool Equals(Outage? other) => Text == other?.Text && (UnreachableVoters ?? []).SequenceEqual(other.UnreachableVoters ?? []);

    public override int GetHashCode() => Text.GetHashCode(StringComparison.Ordinal);
}
