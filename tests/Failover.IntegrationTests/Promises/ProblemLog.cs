using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises;

/// <summary>Records the problems that the audit trail does not show. Each member can have a problem independently. Thread-safe.</summary>
internal sealed class ProblemLog
{
    private readonly Lock _lock = new();
    private readonly List<Problem> _ended = [];
    private readonly Dictionary<(string Event, string Subject, string Member), Problem> _open = [];

    public IReadOnlyList<Problem> Read()
    {
        lock (_lock)
        {
            return [.. _ended, .. _open.Values];
        }
    }

    /// <summary>Begins a member's problem unless it has begun already, or ends it.</summary>
    public void Set(string problemEvent, string subject, string member, bool exists)
    {
        var (key, now) = ((problemEvent, subject, member), TimeProvider.System.GetUtcNow());
        lock (_lock)
        {
            if (exists)
            {
                _open.TryAdd(key, new Problem(problemEvent, subject, now));
            }
            else if (_open.Remove(key, out var problem))
            {
                _ended.Add(problem with { Ended = now });
            }
        }
    }
}
