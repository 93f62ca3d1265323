namespace Failover.Coordination.Vacancies;

/// <summary>
/// Schedules the repeats of custom policies that returned <c>Wait</c>, because the coordinator cannot see what they wait for. Repeats
/// start oldest first and in rounds, so that thousands of waiting elections do not delay the renewals.
/// </summary>
internal sealed class PolicyRepeats(TermContext context)
{
    /// <summary>With <see cref="RoundInterval"/>, this allows 100 repeats per second.</summary>
    private const int RepeatsPerRound = 25;

    private static readonly TimeSpan RoundInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    /// <summary>The evaluations that ended in a <c>Wait</c>, oldest first. Replaced ones are dropped when they are due.</summary>
    private readonly Queue<Repeat> _queue = [];

    private TimeSpan _nextRound;

    /// <summary>Schedules one repeat of the call, after <see cref="Delay"/>.</summary>
    public void Schedule(PolicyEvaluation evaluation) => _queue.Enqueue(new Repeat(evaluation, context.Now + Delay));

    /// <summary>Starts a round of the repeats that are due, and schedules the next round.</summary>
    /// <param name="tryStart">Repeats a call, or returns false if it started none, which leaves room for another.</param>
    public void StartDue(Func<PolicyEvaluation, bool> tryStart)
    {
        var room = context.Now >= _nextRound ? RepeatsPerRound : 0;
        while (room > 0 && _queue.TryPeek(out var oldest) && context.Now >= oldest.DueAt)
        {
            _nextRound = context.Now + RoundInterval;
            if (tryStart(_queue.Dequeue().Evaluation))
            {
                room--;
            }
        }

        if (_queue.TryPeek(out var next))
        {
            context.Wake(next.DueAt > _nextRound ? next.DueAt : _nextRound);
        }
    }

    private readonly record struct Repeat(PolicyEvaluation Evaluation, TimeSpan DueAt);
}
