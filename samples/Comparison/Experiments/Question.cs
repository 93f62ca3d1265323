using System.Collections.Immutable;
using Comparison.Faults;

namespace Comparison.Experiments;

/// <summary>An experiment that the phones predict, with their predictions so far. Immutable.</summary>
internal sealed record Question(FaultInfo Fault)
{
    public ImmutableDictionary<(string Phone, string Mode), Guess> Answers { get; init; } = [];

    /// <summary>Returns the predictions for one cluster.</summary>
    public Guess[] For(string mode) => [.. Answers.Where(answer => answer.Key.Mode == mode).Select(answer => answer.Value)];
}
