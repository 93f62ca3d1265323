namespace Failover.Cli.Commands;

/// <summary>How a command on several elections describes itself.</summary>
/// <param name="Prompt">The prompt, given the count with its noun.</param>
/// <param name="Verb">The verb in the past tense, for the results.</param>
/// <param name="Skipped">The selected elections that the command does not apply to, for example <c>already paused</c>.</param>
internal sealed record BulkWording(Func<string, string> Prompt, string Verb, string Skipped = "")
{
    /// <summary>What the command counts.</summary>
    public string Noun { get; private init; } = "election";

    /// <summary>The lines to print if nothing is selected.</summary>
    public IReadOnlyList<string> Empty { get; init; } = ["No election matches the filter."];

    /// <summary>Given the user's selection, returns the advice after a failure.</summary>
    public Func<SelectionWords, string> NextStep { get; init; } = selection => $"To review the current state: {selection.StatusLine()}";

    /// <summary>Given a group's name, states that the command does not cover its later keys; null if that is obvious.</summary>
    public Func<string, string>? LaterKeys { get; init; }

    /// <summary>A consequence to state after the command has changed an election, or null.</summary>
    public string? Consequence { get; init; }

    /// <summary>Given the successes, states their effect after their count; null if the verb already states it.</summary>
    public Func<IReadOnlyList<ElectionReport>, Piece[]>? Effect { get; init; }

    /// <summary>Returns the wording of a decision on promotion requests.</summary>
    public static BulkWording ForRequests(Func<string, string> prompt, string verb, IReadOnlyList<string> empty) => new(prompt, verb)
    {
        Noun = "request",
        Empty = empty,
        NextStep = selection => $"To review those that are still open: {selection.CommandLine("requests")}",
    };
}
