using Comparison.Modes;

namespace Comparison.Faults;

/// <summary>The description of a fault.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Key">Its name in files and requests.</param>
/// <param name="Title">The name of the experiment.</param>
/// <param name="Seconds">The default duration.</param>
internal sealed record FaultInfo(FaultKind Kind, string Key, string Title, double Seconds)
{
    /// <summary>The label of its button, or null if the experiment is not a step of the lesson and is listed under "More".</summary>
    public string? Label { get; init; }

    /// <summary>Distinguishes experiments that share a label, or is null.</summary>
    public string? Variant { get; init; }

    /// <summary>Whether it targets the coordinator. The lanes then plot the coordinators instead of the lease.</summary>
    public bool IsAboutRaft { get; init; }

    /// <summary>Whether it is about the fence. Only then does the result show the late writes.</summary>
    public bool IsAboutFence { get; init; }

    /// <summary>Whether the database rejects writes with a stale term during this experiment.</summary>
    public bool HasFence { get; init; } = true;

    /// <summary>The question for the class. It must fit on one line of the projector.</summary>
    public required string Asks { get; init; }

    /// <summary>What the fault does, shown while the class predicts the result.</summary>
    public required string Setup { get; init; }

    /// <summary>What to watch for while the fault is active.</summary>
    public required string Watch { get; init; }

    /// <summary>Whether the answer to <see cref="Asks"/> is yes or no. Otherwise it is each cluster's time without a leader.</summary>
    public bool IsYesOrNo { get; init; } = true;

    /// <summary>Whether the duration matters, so that the page offers a choice.</summary>
    public bool HasChoice { get; init; }

    /// <summary>The longest vacancy that the fault explains under automatic promotion, or null if it varies too much.</summary>
    public double? MaxVacancySeconds { get; init; }

    /// <summary>Whether it is one of the experiments of the lesson.</summary>
    public bool IsInLesson => Label is not null;

    /// <summary>Returns the title with a duration, unless that is null.</summary>
    public string TitleWith(double? seconds) => seconds is null ? Title : FormattableString.Invariant($"{Title}, {seconds}\u00a0s");

    /// <summary>
    /// Whether a cluster was without a leader for longer than this fault explains. The other modes can wait for an operator for any
    /// length of time, so they are checked only if the fault should cause no vacancy at all.
    /// </summary>
    public bool IsDisturbed(string mode, double withoutLeaderSeconds) =>
        withoutLeaderSeconds > MaxVacancySeconds && (MaxVacancySeconds == 0 || mode == PromotionMode.Automatic.Key);
}
