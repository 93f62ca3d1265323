namespace Failover.Simulation.Engine;

/// <summary>Runs actions in order of true time. Actions for the same instant run in the order in which they were scheduled.</summary>
internal sealed class Scheduler
{
    private readonly PriorityQueue<Action, Moment> _queue = new();
    private long _sequence;

    /// <summary>The true time, in microseconds.</summary>
    public long Now { get; private set; }

    /// <summary>The number of actions that have run.</summary>
    public long Steps { get; private set; }

    public void At(long time, Action action) => _queue.Enqueue(action, new Moment(Math.Max(time, Now), ++_sequence));

    public void After(long delay, Action action) => At(Now + delay, action);

    /// <summary>Runs all actions that are due up to the given time.</summary>
    public void RunUntil(long time)
    {
        while (_queue.TryPeek(out var action, out var moment) && moment.Time <= time)
        {
            _queue.Dequeue();
            Now = moment.Time;
            Steps++;
            action();
        }

        Now = time;
    }

    private readonly record struct Moment(long Time, long Sequence) : IComparable<Moment>
    {
        public int CompareTo(Moment other)
        {
            var order = Time.CompareTo(other.Time);
            return order != 0 ? order : Sequence.CompareTo(other.Sequence);
        }
    }
}
