using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace Failover.Diagnostics;

/// <summary>
/// The activity source <c>Failover</c>, with one span per operation that a caller waits for, and the source of the rounds' spans.
/// </summary>
internal static class FailoverActivity
{
    public const string SourceName = "Failover";

    /// <summary>A separate source, because a sampler that drops <c>failover.*</c> would also drop the spans inside rounds.</summary>
    public const string RoundSourceName = "Failover.Rounds";

    private static readonly ActivitySource? Source = GuardedActivity.CreateSource(SourceName);
    private static readonly ActivitySource? RoundSource = GuardedActivity.CreateSource(RoundSourceName);
    private static readonly AsyncLocal<bool> IsSuppressed = new();

    /// <summary>Starts a span for an operation such as <c>hand_over</c>, or returns null if there is no listener.</summary>
    public static GuardedActivity? Start(string operation, string election, long? term = null)
    {
        var activity = HasListeners ? GuardedActivity.Start(Source, $"failover.{operation}") : null;
        activity?.SetTag("failover.election", election);
        if (term is { } value)
        {
            activity?.SetTag("failover.term", value);
        }

        return activity;
    }

    /// <summary>Starts the span of one attempt of a round, or returns null if there is no listener.</summary>
    /// <inheritdoc cref="GuardedActivity.StartRoot" path="/remarks"/>
    public static GuardedActivity? StartRound(string election, long term, string round)
    {
        if (RoundSource is null || !RoundSource.HasListeners() || IsSuppressed.Value)
        {
            return null;
        }

        var activity = GuardedActivity.StartRoot(RoundSource, "failover.round");
        activity?.SetTag("failover.election", election);
        activity?.SetTag("failover.term", term);
        activity?.SetTag("failover.round", round);
        return activity;
    }

    /// <summary>Whether there is a listener. State that only spans need is kept only while this is true.</summary>
    [MemberNotNullWhen(true, nameof(Source))]
    public static bool HasListeners => Source is not null && Source.HasListeners() && !IsSuppressed.Value;

    /// <summary>Disables tracing for the current asynchronous flow and everything that it starts.</summary>
    public static void SuppressInCurrentFlow() => IsSuppressed.Value = true;

    /// <summary>Records a span for a completed operation, such as <c>renewal</c>, from its wall-clock start and end times.</summary>
    public static void Record(
        string operation,
        DateTimeOffset from,
        DateTimeOffset to,
        params ReadOnlySpan<(string Name, object? Value)> tags)
    {
        if (!HasListeners)
        {
            return;
        }

        using var activity = GuardedActivity.Start(Source, $"failover.{operation}", from);
        foreach (var (name, value) in tags)
        {
            activity?.SetTag(name, value);
        }

        // The clocks of two coordinators may differ.
        activity?.SetEndTime(to < from ? from : to);
    }
}
