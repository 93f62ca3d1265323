using System.Collections.Immutable;
using Comparison.Faults;

namespace Comparison.Experiments;

/// <summary>The experiment that the projector and the phones show, with the phones' predictions. Immutable.</summary>
internal sealed record Question(FaultInfo Fault)
{
    /// <summary>Long enough for a class to read the request and vote.</summary>
    private const double DefaultSeconds = 15;

    /// <summary>Whether the experiment has yet to run, so that predictions can still change.</summary>
    public bool IsOpen { get; init; } = true;

    /// <summary>The selected duration, or null if the experiment offers no choice.</summary>
    public double? Seconds { get; init; } = Fault.HasChoice ? DefaultSeconds : null;

    public ImmutableDictionary<(string Phone, string Mode), Guess> Answers { get; init; } = [];

    /// <summary>The answers to a yes-or-no question, by phone.</summary>
    public ImmutableDictionary<string, bool> YesOrNo { get; init; } = [];

    /// <summary>Returns the question after the teacher has selected an experiment, and optionally its duration.</summary>
    public Question Select(FaultInfo fault, double? seconds) => (IsOpen && Fault == fault ? this : new Question(fault)).Lasting(seconds);

    /// <summary>Returns the question of an experiment that starts. One that is run again keeps its predictions.</summary>
    public Question Close(FaultInfo fault, double seconds) =>
        (Fault == fault ? this : new Question(fault)).Lasting(seconds) with { IsOpen = false };

    private Question Lasting(double? seconds) => Fault.HasChoice && seconds is not null ? this with { Seconds = seconds } : this;
}
