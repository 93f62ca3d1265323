using Comparison.Measuring;
using TaskDispatch.Records;

namespace Comparison.Replaying;

/// <summary>What the members of one cluster logged about Raft elections, and the faults that caused them. Thread-safe.</summary>
internal sealed class RaftHistory
{
    private readonly Lock _lock = new();
    private readonly List<MemberEvent> _events = [];
    private RecordLine? _previous;
    private long _previousAt;

    /// <summary>Returns the events in the order in which they happened.</summary>
    public IReadOnlyList<MemberEvent> Events
    {
        get
        {
            lock (_lock)
            {
                return [.. _events.OrderBy(step => step.At)];
            }
        }
    }

    /// <summary>Adds record lines, in any order.</summary>
    public void Add(IEnumerable<RecordLine> lines)
    {
        lock (_lock)
        {
            foreach (var line in lines.Where(line => line.Raft is not null && Enum.IsDefined((RaftStep)line.Raft.Id)))
            {
                (_previous, _previousAt) = (line, TimeOf(line));
                _events.Add(new MemberEvent(_previousAt, line.Member, (RaftStep)line.Raft!.Id, line.Raft.Properties));
            }
        }
    }

    /// <summary>Records a fault, such as <c>down</c> or <c>frozen</c>, or its removal if the state is null.</summary>
    public void AddFault(string member, string? state, long at)
    {
        lock (_lock)
        {
            _events.Add(new MemberEvent(at, member, RaftStep.Fault, new Dictionary<string, string> { ["State"] = state ?? "" }));
        }
    }

    /// <summary>Returns who was the coordinator when. Each span has Raft's term, and the current one has no end.</summary>
    public IReadOnlyList<LeaderSpan> Coordinators()
    {
        List<LeaderSpan> spans = [];
        foreach (var step in Events)
        {
            if (spans is [.., { Ended: null } open]
                && (step.Step == RaftStep.Elected
                    || (step.Member == open.Instance.Member && (step.Step == RaftStep.Resigned || step["State"] is "down" or "frozen"))))
            {
                spans[^1] = open with { Ended = step.At };
            }

            if (step.Step == RaftStep.Elected)
            {
                spans.Add(new LeaderSpan(step.RaftTerm, new ProcessInstance(step.Member, 0), step.At, Ended: null));
            }
        }

        return spans;
    }

    /// <summary>
    /// Events can be microseconds apart, which is less than the error of a member's conversion to the boot clock. The wall clock therefore
    /// measures the distance from the previous event, unless it has been adjusted since.
    /// </summary>
    private long TimeOf(RecordLine line)
    {
        const long Tolerance = 100_000_000;
        var at = _previous is null ? line.AtNanoseconds : _previousAt + ((line.Raft!.At - _previous.Raft!.At).Ticks * 100);
        return Math.Abs(at - line.AtNanoseconds) < Tolerance ? at : line.AtNanoseconds;
    }
}
