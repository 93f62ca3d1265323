using Failover.Operations;

namespace Failover.Leaderships;

/// <summary>
/// Derives the problems of one key source from the outcomes of its reads, and reports all of them whenever they change. Thread-safe,
/// because a timer detects a read that hangs.
/// </summary>
internal sealed class KeySourceHealth(string member, string group, TimeProvider time, Action<IReadOnlyList<KeySourceProblem>> report)
{
    private readonly Lock _gate = new();
    private KeySourceProblem? _failure;

    /// <summary>It outlasts failed reads, because the member has no keys until a read returns some.</summary>
    private KeySourceProblem? _emptied;

    public void RecordFailure(Type errorType)
    {
        lock (_gate)
        {
            Change((_failure ?? Begin(KeySourceProblemKind.Failing)) with { ErrorType = errorType.Name }, _emptied);
        }
    }

    /// <summary>Records a successful read, with the number of keys that it returned and the number that there were before.</summary>
    public void RecordRead(int count, int previousCount)
    {
        lock (_gate)
        {
            var isEmptied = count == 0 && (previousCount > 1 || _emptied is not null);
            Change(failure: null, isEmptied ? _emptied ?? Begin(KeySourceProblemKind.Emptied) : null);
        }
    }

    private KeySourceProblem Begin(KeySourceProblemKind kind) =>
        new() { Member = member, Group = group, Kind = kind, Since = time.GetUtcNow() };

    private void Change(KeySourceProblem? failure, KeySourceProblem? emptied)
    {
        if (failure != _failure || emptied != _emptied)
        {
            (_failure, _emptied) = (failure, emptied);
            report([.. new[] { failure, emptied }.OfType<KeySourceProblem>()]);
        }
    }
}
