namespace Failover.Cli.Commands;

/// <summary>The request that a command is about to send.</summary>
/// <param name="Route">The endpoint, relative to the server's address.</param>
/// <param name="Body">The body, without the fields that all commands share.</param>
/// <param name="Question">The confirmation prompt, or empty if there is nothing to confirm.</param>
internal sealed record Plan(string Route, CommandBody Body, string Question)
{
    /// <summary>Options that fix the values that were looked up, so that a retry sends the same request.</summary>
    public IReadOnlyList<(string Option, string? Value)> Pins { get; init; } = [];

    /// <summary>The elections that lose their leader, as they were before the command.</summary>
    public IReadOnlyList<ElectionStatus> Released { get; init; } = [];

    public static Plan ForElection(string election, string act, CommandBody body, string question) =>
        new($"elections/{Uri.EscapeDataString(election)}/{act}", body, question);

    public static Plan ForMember(string member, string act, string question, CommandBody? body = null) =>
        new($"members/{Uri.EscapeDataString(member)}/{act}", body ?? new PlainBody(), question);
}
