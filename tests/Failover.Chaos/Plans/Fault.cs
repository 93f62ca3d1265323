namespace Failover.Chaos.Plans;

/// <summary>One fault of a plan.</summary>
/// <param name="Number">Its position in the plan.</param>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Calm">The fault-free time before it.</param>
/// <param name="Length">Its duration.</param>
/// <param name="Choice">A random number for further choices, such as the member or the file.</param>
internal sealed record Fault(int Number, FaultKind Kind, TimeSpan Calm, TimeSpan Length, int Choice)
{
    /// <summary>Selects an item based on <see cref="Choice"/>.</summary>
    public T Choose<T>(IReadOnlyList<T> from) => from[Choice % from.Count];
}
