namespace Failover.Cli.CommandLine;

/// <summary>A command that only groups subcommands.</summary>
internal sealed class CommandGroup : Command, IHasExamples
{
    public CommandGroup(string name, string description, params CliCommand[] verbs)
        : base(name, description)
    {
        foreach (var verb in verbs)
        {
            Subcommands.Add(verb);
        }

        Examples = [.. verbs.Select(verb => verb.Examples[0])];
    }

    public IReadOnlyList<Example> Examples { get; }
}
