using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The caller's permissions, so that clients can disable unavailable commands. The server enforces them regardless.</summary>
internal sealed record Permissions
{
    /// <summary>The claim by which the CLI marks a user of its sign-in page.</summary>
    public const string SignOutClaim = "failover-cli-sign-out";

    [Description("Your name, as the audit trail would record it. Omitted if your identity has no valid name.")]
    public string? Actor { get; init; }

    [Description("Whether the dashboard offers to sign you out. Only the sign-in of 'failover serve' and 'failover run' allows that.")]
    public bool CanSignOut { get; init; }

    [Description("Whether you may see every election. If not, the audit trail is also filtered.")]
    public required bool SeesAll { get; init; }

    [Description("Whether you may send commands.")]
    public required bool Operates { get; init; }

    [Description("Whether you may change the voter set, which requires permission to operate every election.")]
    public required bool ChangesVoters { get; init; }

    [Description("If you may send commands, the elections that you may see but not operate.")]
    public required IReadOnlyList<string> ExceptElections { get; init; }

    [Description("The members that you may not drain, since they may lead elections that you may not operate.")]
    public required IReadOnlyList<string> ExceptMembers { get; init; }
}
