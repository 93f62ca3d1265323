using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>
/// A test of timings that hold only on an otherwise idle machine. <c>.ci/long</c> selects these tests by their trait, and runs them
/// while no other test project is running.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class IdleFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : OptInFactAttribute("FAILOVER_TEST_IDLE", sourceFilePath, sourceLineNumber), ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Machine", "Idle")];
}
