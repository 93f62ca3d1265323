namespace Failover.Operations;

/// <summary>Identifies who issued a command, why and how, and carries its idempotency key.</summary>
/// <param name="Actor">The person or program that issued the command; 1 to 200 characters.</param>
/// <param name="Reason">The reason that the actor gave; at most 1,024 characters.</param>
/// <param name="Key">The idempotency key; 1 to 100 characters. A command with a known key does not take effect again.</param>
/// <param name="Method">How the actor was authenticated, or <see cref="Application"/> for a member's own code.</param>
/// <param name="Address">The network address that the command came from, or null.</param>
/// <param name="Digest">A digest that distinguishes a retry from a different command with the same key, or null.</param>
public sealed record OperatorNote(
    string Actor,
    string? Reason,
    string Key,
    string? Method = null,
    string? Address = null,
    string? Digest = null)
{
    /// <summary>
    /// The method for code that runs in a member. Such code can issue commands, but they do not count as operator approval.
    /// </summary>
    public const string Application = "application";

    /// <summary>Whether the command came from an operator rather than from a member's own code.</summary>
    internal bool IsOperator => Method != Application;
}
