namespace Failover.Cli.CommandLine;

/// <summary>A command that only groups subcommands.</summary>
internal sealed class CommandGroup : Command, IHasExamples
{
    public CommandGroup(string name, string description, params CliCommand[] commands)
        : base(name, description)
    {
        foreach (var command in commands)
        {
            Subcommands.Add(command);
        }

        Examples = [.. commands.Select(command => command.Examples[0])];
    }

    public IReadOnlyList<Example> Examples { get; }
}
