namespace Failover.Cli.Http;

/// <summary>The subset of the caller's permissions that the CLI needs.</summary>
internal sealed record Permissions
{
    /// <summary>Whether the caller can view all elections and audit records.</summary>
    public required bool SeesAll { get; init; }
}
