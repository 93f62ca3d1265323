using Xunit.v3;

namespace Failover.BrowserTests.Support;

/// <summary>
/// Marks tests that run the comparison program. Its six members have short leases, and together with the pages they saturate two cores.
/// <c>.ci/run</c> therefore runs these tests while no other project runs.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class LiveLessonAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Category", "LiveLesson")];
}
