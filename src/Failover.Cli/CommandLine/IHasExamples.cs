namespace Failover.Cli.CommandLine;

/// <summary>A command whose help ends with examples.</summary>
internal interface IHasExamples
{
    IReadOnlyList<Example> Examples { get; }
}
