using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>A theory that must pass for every change, but takes too long for the default level.</summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer(typeof(OptInDiscoverer))]
internal sealed class CiTheoryAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : TheoryAttribute(sourceFilePath, sourceLineNumber), IOptInTest
{
    public bool IsRequested => TestRun.Includes(TestLevel.Ci);
}
