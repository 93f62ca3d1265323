using System.Globalization;

namespace Comparison.Replaying;

/// <summary>Something that a member logged, or a fault that was applied to it.</summary>
/// <param name="At">The timestamp, in nanoseconds.</param>
/// <param name="Member">The member.</param>
/// <param name="Step">What happened.</param>
/// <param name="Properties">The properties of the log event. A fault has <c>State</c>, which is empty when it is removed.</param>
internal sealed record MemberEvent(long At, string Member, RaftStep Step, IReadOnlyDictionary<string, string> Properties)
{
    public long RaftTerm => Number("RaftTerm");

    public bool IsPreVote => this["Round"] == "PreVote";

    /// <summary>Returns a property, or an empty string if the event lacks it.</summary>
    public string this[string name] => Properties.GetValueOrDefault(name, "");

    /// <summary>Returns a numeric property, or 0 if the event lacks it.</summary>
    public long Number(string name) => long.TryParse(this[name], CultureInfo.InvariantCulture, out var number) ? number : 0;
}
