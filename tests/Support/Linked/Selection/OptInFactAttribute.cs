using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>A fact that is discovered only if an environment variable has a value other than 0.</summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer(typeof(OptInDiscoverer))]
internal class OptInFactAttribute(
    string variable, [CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : FactAttribute(sourceFilePath, sourceLineNumber), IOptInTest
{
    public bool IsRequested => Environment.GetEnvironmentVariable(variable) is not (null or "" or "0");
}
