using System.Collections.Immutable;
using Comparison.Faults;

namespace Comparison.Experiments;

/// <summary>An experiment that the phones predict, with their predictions so far. Immutable.</summary>
internal sealed record Question(FaultInfo Fault)
{
    public ImmutableDictionary<(string Phone, string Mode), Guess> Answers { get; init; } = [];

    /// <summary>The answers to a yes-or-no question, by phone.</summary>
    public ImmutableDictionary<string, bool> YesOrNo { get; init; } = [];

    /// <summary>The duration that the teacher has chosen, or null.</summary>
    public double? Seconds { get; init; }

    /// <summary>Returns the predictions for one cluster.</summary>
    public Guess[] For(string mode) => [.. Answers.Where(answer => answer.Key.Mode == mode).Select(answer => answer.Value)];
}
