namespace Failover.Cli.Contexts;

/// <summary>The content of the contexts file.</summary>
internal sealed record SavedContexts
{
    /// <summary>The name of the current context, or null.</summary>
    public string? Current { get; init; }

    public SortedDictionary<string, SavedContext> Contexts { get; init => field = value ?? field; } = new(StringComparer.Ordinal);

    /// <summary>Returns the saved spelling of a name, ignoring case.</summary>
    /// <exception cref="CliException">No such context exists.</exception>
    public string FindName(string typed) => Contexts.ContainsKey(typed) ? typed
        : Spelling.MatchIgnoringCase(typed, Contexts.Keys)
            ?? throw CliException.Usage($"There is no saved context {typed}.", Spelling.Suggest(typed, Contexts.Keys, "saved context"));

    /// <summary>Returns the context with that name, ignoring case.</summary>
    /// <exception cref="CliException">No such context exists.</exception>
    public SavedContext Find(string typed) => Contexts[FindName(typed)];
}
