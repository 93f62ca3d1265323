using Xunit.v3;

namespace Failover.ReleaseTests;

/// <summary>
/// Marks a test that publishes applications or builds earlier releases. Wine has no SDK, and the workflow for other platforms needs
/// only the basic release tests, so both exclude this trait.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ExtraBuildsAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Category", "ExtraBuilds")];
}
