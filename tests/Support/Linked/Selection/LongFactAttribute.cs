using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>A slow variation of a scenario, for the long run. The variation that finds the most bugs uses <c>Fact</c>.</summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer(typeof(OptInDiscoverer))]
internal sealed class LongFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : FactAttribute(sourceFilePath, sourceLineNumber), IOptInTest
{
    public bool IsRequested => TestRun.Includes(TestLevel.Long);
}
