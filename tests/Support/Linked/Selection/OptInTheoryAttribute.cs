using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>A theory that is discovered only if an environment variable is set.</summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer(typeof(OptInDiscoverer))]
internal sealed class OptInTheoryAttribute(
    string variable, [CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : TheoryAttribute(sourceFilePath, sourceLineNumber), IOptInTest
{
    public string Variable => variable;
}
