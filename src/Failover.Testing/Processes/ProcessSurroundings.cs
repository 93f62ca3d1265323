using System.Collections.ObjectModel;

namespace Failover.Testing;

/// <summary>The environment in which a <see cref="MemberProcess"/> is started. Immutable.</summary>
public sealed record ProcessSurroundings
{
    /// <summary>
    /// A command that launches the member's program, such as <c>ip netns exec name</c>. It must exec the program, so that signals reach the
    /// member. Default: none.
    /// </summary>
    public IReadOnlyList<string> Launcher { get; init; } = [];

    /// <summary>Environment variables to set in addition to those of this process. Default: none.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>
    /// The line that <see cref="ProcessSignal.Terminate"/> writes to standard input on Windows, for a program that stops when it reads it.
    /// Default: null, which sends Ctrl+Break instead. That stops a .NET Generic Host, but only if this process has a console.
    /// </summary>
    public string? WindowsStopLine { get; init; }
}
