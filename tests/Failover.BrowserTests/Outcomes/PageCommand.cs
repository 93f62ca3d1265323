namespace Failover.BrowserTests.Outcomes;

/// <summary>A command that the page offers.</summary>
/// <param name="Verb">The page's name for the command.</param>
/// <param name="Scope">What it applies to.</param>
/// <param name="PrepareAsync">Brings the cluster into a state in which the command succeeds, whatever the previous cell did.</param>
internal sealed record PageCommand(string Verb, CommandScope Scope, Func<CommandCluster, Task> PrepareAsync)
{
    public string Name => Scope == CommandScope.Bulk ? $"bulk {Verb}" : Verb;

    /// <summary>Fills the fields other than the reason.</summary>
    public Func<Support.OperatorPage, CommandCluster, Task> FillAsync { get; init; } = (_, _) => Task.CompletedTask;
}
