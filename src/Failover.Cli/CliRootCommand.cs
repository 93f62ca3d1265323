namespace Failover.Cli;

/// <summary>The root command.</summary>
internal sealed class CliRootCommand() : RootCommand("Monitors and operates a Failover cluster through any member."), IHasExamples
{
    public IReadOnlyList<Example> Examples { get; } =
    [
        new("status --server http://localhost:8080", "Shows the leaders and any pending promotion requests."),
        new("approve dispatcher", "Shows the evidence for a pending promotion, and asks for confirmation."),
        new("<command> --help", "Shows the options of a command, with examples."),
    ];
}
