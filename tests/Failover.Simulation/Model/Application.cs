using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>The application in a process, which starts its leader services and stops them on request.</summary>
internal sealed class Application(MemberProcess process, Prng random)
{
    private readonly SortedDictionary<string, (long Term, bool IsReleasing)> _services = new(StringComparer.Ordinal);

    /// <summary>The elections of the group that this process wants to lead.</summary>
    public SortedSet<string> Joined { get; } = new(StringComparer.Ordinal);

    /// <summary>The elections that this process has left at any time, with the index that it had applied at the latest leave.</summary>
    public Dictionary<string, long> LeftAtIndex { get; } = [];

    /// <summary>Whether it has joined a list of keys, and thereby left all others.</summary>
    public bool HasKeyList { get; private set; }

    /// <summary>When it first joined the complete list of the group, or null.</summary>
    public long? CompleteSince { get; private set; }

    private World World => process.World;

    /// <summary>Joins the elections, and leaves all others of the group.</summary>
    public void Follow(string group, IEnumerable<Registration> registrations, KeyList list, TimeSpan now)
    {
        Registration[] wanted = [.. registrations.Select(registration => registration with { IsFromKeyList = list != KeyList.None })];
        string[] left = [.. Joined.Except(wanted.Select(registration => registration.Election))];
        foreach (var name in left)
        {
            Joined.Remove(name);
            LeftAtIndex[name] = process.State.Index;
        }

        process.Session.Leave(left);
        process.Session.Join([.. wanted.Where(registration => Joined.Add(registration.Election))]);
        if (list == KeyList.Complete)
        {
            CompleteSince ??= World.Scheduler.Now;
        }

        if (list != KeyList.None)
        {
            HasKeyList = true;
            process.Session.RecordKeyList(group, isComplete: list == KeyList.Complete, now);
        }
    }

    public void Began(string election, long term)
    {
        _services[election] = (term, false);
        if (process.Host.Behaviour == AppBehaviour.Throwing)
        {
            World.Coverage.Mark("application threw");
            process.After(random.Between(100, 300_000), now =>
                process.Session.Resign(election, term, VacancyCause.ServiceFailed, "its service threw", World.QuarantineMs));
        }
    }

    public void RequestRelease(string election, long term)
    {
        if (!_services.TryGetValue(election, out var service) || service.Term != term)
        {
            return;
        }

        _services[election] = (term, true);
        switch (process.Host.Behaviour)
        {
            case AppBehaviour.Slow:
                World.Coverage.Mark("application released slowly");
                Release(election, term, random.Between(100_000, 3_000_000));
                break;
            case AppBehaviour.Never:
                World.Coverage.Mark("application did not release");
                break;
            default:
                Release(election, term, random.Between(100, 5_000));
                break;
        }
    }

    public void Ended(string election) => _services.Remove(election);

    /// <summary>Resumes a hung application.</summary>
    public void Recover()
    {
        foreach (var (election, service) in _services.Where(service => service.Value.IsReleasing).ToArray())
        {
            Release(election, service.Term, random.Between(100, 5_000));
        }
    }

    private void Release(string election, long term, long delay) =>
        World.Scheduler.After(delay, () => process.Pool.Run(() => process.Post(now => process.Session.Released(election, term, now))));
}
