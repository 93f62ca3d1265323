namespace Comparison.Faults;

/// <summary>The experiments that <i>Next</i> leads through, and those that are only listed under <i>More</i>.</summary>
internal static class LessonPath
{
    /// <summary>The lease, and enough time for the successor's first write.</summary>
    private const double FencingSeconds = 7;

    public static FaultInfo WithoutFence { get; } = FaultCatalog.Of(FaultKind.HangLeader) with
    {
        Key = "fence-off",
        Title = "Freeze without the fence",
        Seconds = FencingSeconds,
        HasChoice = false,
        Label = "Fencing",
        Variant = "Without the fence",
        IsAboutFence = true,
        HasFence = false,
        Asks = "Can a replaced leader still change the data?",
        Setup = "The leader checks its lease, and is frozen just before it writes a result. It resumes after it has been replaced.",
        Watch = "Watch the automatic cluster. The successor does the task again. What happens when the old leader resumes?",
    };

    public static FaultInfo WithFence { get; } = WithoutFence with
    {
        Key = "fence-on",
        Title = "Freeze with the fence",
        Variant = "With the fence",
        HasFence = true,
        Asks = "Can the database tell that a write is late?",
        Setup = "The same freeze, with the fence: each write carries its leader’s term, and the database stores the highest one.",
    };

    /// <summary>The steps in order. The report follows the last one.</summary>
    public static IReadOnlyList<FaultInfo> Steps { get; } =
    [
        FaultCatalog.Of(FaultKind.KillLeader),
        FaultCatalog.Of(FaultKind.HangLeader),
        WithoutFence,
        WithFence,
        FaultCatalog.Of(FaultKind.CutLeader),
        FaultCatalog.Of(FaultKind.HangCoordinator),
        Surprise.Info,
    ];

    /// <summary>The steps, followed by the other experiments.</summary>
    public static IReadOnlyList<FaultInfo> All { get; } = [.. Steps.Union(FaultCatalog.All)];

    public static FaultInfo? Find(string key) => All.FirstOrDefault(fault => fault.Key == key);

    /// <summary>Returns the step after the latest one that was run, or null for the report. Other experiments are detours.</summary>
    public static FaultInfo? After(IEnumerable<FaultInfo> run) => run.LastOrDefault(Steps.Contains) is { } latest
        ? Steps.SkipWhile(step => step != latest).ElementAtOrDefault(1)
        : Steps[0];
}
