namespace Failover.Cli.Commands;

/// <summary>The request that a command is about to send. The body lacks the common fields, and an empty prompt is skipped.</summary>
internal sealed record Plan(string Route, CommandBody Body, string Prompt)
{
    /// <summary>The election or member that the command applies to, if any.</summary>
    public string Subject { get; private init; } = "";

    /// <summary>Options that fix the values that were looked up, so that a retry sends the same request.</summary>
    public IReadOnlyList<(string Option, string? Value)> Pins { get; init; } = [];

    /// <summary>The elections that lose their leader, as they were before the command.</summary>
    public IReadOnlyList<ElectionStatus> Released { get; init; } = [];

    /// <summary>The names to suggest if the cluster does not know the subject either.</summary>
    public IReadOnlyList<string> HintsIfUnknown { get; init; } = [];

    public static Plan ForElection(string election, string action, CommandBody body, string prompt) =>
        new($"elections/{Uri.EscapeDataString(election)}/{action}", body, prompt) { Subject = election };

    public static Plan ForMember(string member, string action, string prompt, CommandBody? body = null) =>
        new($"members/{Uri.EscapeDataString(member)}/{action}", body ?? new PlainBody(), prompt) { Subject = member };
}
