using Failover.Chaos.Operators;

namespace Failover.Chaos.Checks;

/// <summary>An operator command whose response reveals part of the state.</summary>
/// <param name="Verb">The command's verb.</param>
/// <param name="Member">The target member, or "".</param>
/// <param name="IsDone">
/// True if applied, false if rejected. Null without a response: it may take effect at any later time, or never.
/// </param>
/// <param name="InvokedNanoseconds">When it was first sent.</param>
/// <param name="ReturnedNanoseconds">When the outcome became known; the maximum value if it never did.</param>
internal sealed record CommandOperation(string Verb, string Member, bool? IsDone, long InvokedNanoseconds, long ReturnedNanoseconds) : IElectionOperation
{
    private static readonly string[] Verbs = ["pause", "resume", "drain", "undrain"];

    /// <summary>Selects the commands that take part in the linearizability check.</summary>
    public static IEnumerable<CommandOperation> Of(IEnumerable<OperatorCall> calls) => calls
        .Where(call => Verbs.Contains(call.Verb) && call.Outcome is null or OutcomeNames.Done or OutcomeNames.Conflict)
        .Select(call => new CommandOperation(call.Verb, call.Subject ?? "", call.Outcome is null ? null : call.IsDone, call.InvokedNanoseconds, call.ReturnedNanoseconds));

    /// <summary>The election's pause and each member's drain are independent of each other.</summary>
    public string About => Member.Length == 0 ? "the pause" : $"the drain of {Member}";

    public ElectionModel? ApplyTo(ElectionModel state) => (Verb, IsDone) switch
    {
        // If it had no effect, it is equivalent to one that took effect after all others.
        ("pause" or "drain", null) => state with { IsInForce = true },
        ("resume" or "undrain", null) => state with { IsInForce = false },
        ("pause", true) => state.IsInForce ? null : state with { IsInForce = true },
        ("pause", false) => state.IsInForce ? state : null,
        ("drain", true) => state with { IsInForce = true },
        ("resume" or "undrain", true) => state.IsInForce ? state with { IsInForce = false } : null,
        ("resume" or "undrain", false) => state.IsInForce ? null : state,
        _ => state,
    };

    public override string ToString() => $"{Verb}{(Member.Length == 0 ? "" : $" {Member}")}, {IsDone switch { null => "unknown", true => "done", false => "refused" }}";
}
