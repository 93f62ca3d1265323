using System.Runtime.CompilerServices;

namespace Failover.TestSupport;

/// <summary>A slow variation of a scenario, for the long run. The variation that finds the most bugs uses <c>Fact</c>.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class MoreFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : OptInFactAttribute(OptIn.MoreCases, sourceFilePath, sourceLineNumber);
