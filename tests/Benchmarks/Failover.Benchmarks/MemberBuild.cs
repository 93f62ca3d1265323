namespace Failover.Benchmarks;

/// <summary>A build of the member program, such as JIT, Native AOT or an earlier release.</summary>
/// <param name="Name">The name in the result tables.</param>
/// <param name="Program">A <c>.dll</c> or an executable file.</param>
/// <param name="Arguments">The arguments that precede the member's name, directory and ports.</param>
internal sealed record MemberBuild(string Name, string Program, params string[] Arguments)
{
    /// <summary>This program, with the JIT.</summary>
    public static MemberBuild Own { get; } = new("JIT", Path.Combine(AppContext.BaseDirectory, "Failover.Benchmarks.dll"));

    /// <summary>The members' <c>LeaseDuration</c>, or null for the default.</summary>
    public TimeSpan? Lease { get; init; }

    /// <summary>The file to which .NET writes a member's crash dump, or null for no dump.</summary>
    public string? DumpFile { get; init; }

    /// <summary>Reads <c>NAME=PROGRAM</c>.</summary>
    public static MemberBuild Parse(string text) =>
        text.Split('=', 2) is [var name, var program] ? new MemberBuild(name, Path.GetFullPath(program)) : throw new FormatException($"'{text}' is not NAME=PROGRAM.");
}
