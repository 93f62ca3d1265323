namespace Failover.Cli.Formatting;

/// <summary>The user's selection of elections, which a suggested command repeats so that it does not affect any others.</summary>
/// <remarks>A key is part of the argument or the names, as the stored name of its election.</remarks>
internal sealed record SelectionWords(string Argument, IReadOnlyList<string> Names, string? Member, string? State)
{
    public static SelectionWords None { get; } = new("", [], null, null);

    public bool IsEmpty => Argument.Length == 0 && Names.Count == 0 && Member is null && State is null;

    /// <summary>Returns the command line that applies a command, such as <c>resume</c>, to the selection.</summary>
    public string CommandLine(string command) => IsEmpty ? $"failover {command}" : $"failover {command} {this}";

    /// <summary>Without a selection, <c>approve</c> needs <c>--all</c>.</summary>
    public string ApproveLine() => CommandLine(IsEmpty ? "approve --all" : "approve");

    /// <summary><c>status</c> takes no argument, and cannot intersect two lists of names.</summary>
    public string StatusLine()
    {
        var names = Names.Count == 0 && Argument.Length > 0 ? [Argument] : Names;
        return (this with { Argument = "", Names = names }).CommandLine("status");
    }

    /// <summary>Returns the quoted arguments.</summary>
    public override string ToString()
    {
        List<string> words = [Argument];
        foreach (var name in Names)
        {
            words.AddRange(["--name", name]);
        }

        if (Member is { } member)
        {
            words.AddRange(["--member", member]);
        }

        if (State is { } state)
        {
            words.AddRange(["--state", state]);
        }

        return ShellWords.Join(words.Where(word => word.Length > 0));
    }
}
