using System.Runtime.CompilerServices;

namespace Failover.TestSupport;

/// <summary>A test that must pass for every change, but takes too long for the README's command.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class CiFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : OptInFactAttribute(OptIn.Ci, sourceFilePath, sourceLineNumber);
