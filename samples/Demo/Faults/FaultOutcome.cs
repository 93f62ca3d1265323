namespace Demo.Faults;

/// <summary>The result of one injected fault.</summary>
/// <param name="Fault">The name of the fault.</param>
/// <param name="From">The leader before the fault.</param>
/// <param name="To">The leader after the fault.</param>
/// <param name="Term">The term after the fault.</param>
/// <param name="WithoutLeader">The duration of the vacancy, or null if the leader did not change.</param>
internal sealed record FaultOutcome(string Fault, string From, string To, long Term, TimeSpan? WithoutLeader);
