using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises;

/// <summary>The application's database of keys, which all replicas read. Thread-safe.</summary>
internal sealed class KeyStore
{
    private const int InitialKeys = 4;
    private const string BrokenPrefix = "broken-";

    private readonly Lock _lock = new();
    private readonly Dictionary<Workload, List<string>> _keys = Workload.Groups.ToDictionary(group => group, _ => new List<string>());
    private readonly Dictionary<(string Member, Workload Group), int> _reads = [];
    private int _created;

    public KeyStore()
    {
        foreach (var group in Workload.Groups.SelectMany(group => Enumerable.Repeat(group, InitialKeys)))
        {
            AddNew(group);
        }
    }

    /// <summary>Whether the key's leader service fails on every member.</summary>
    public static bool IsBroken(string key) => key.StartsWith(BrokenPrefix, StringComparison.Ordinal);

    public string[] KeysOf(Workload group)
    {
        lock (_lock)
        {
            return [.. _keys[group]];
        }
    }

    public string[] Read(string member, Workload group)
    {
        lock (_lock)
        {
            _reads[(member, group)] = CountReads(member, group) + 1;
            return KeysOf(group);
        }
    }

    public int CountReads(string member, Workload group)
    {
        lock (_lock)
        {
            return _reads.GetValueOrDefault((member, group));
        }
    }

    /// <summary>Every other key has characters that its election's name escapes.</summary>
    public string AddNew(Workload group)
    {
        var number = Interlocked.Increment(ref _created);
        return Add(group, number % 2 == 0 ? $"key-{number}" : $"Key {number}");
    }

    public string AddBroken(Workload group) => Add(group, $"{BrokenPrefix}{Interlocked.Increment(ref _created)}");

    public string Add(Workload group, string key)
    {
        lock (_lock)
        {
            _keys[group].Add(key);
            return key;
        }
    }

    public void Remove(Workload group, string key)
    {
        lock (_lock)
        {
            _keys[group].Remove(key);
        }
    }

    /// <summary>Deletes the broken keys, and replaces deleted ones so that every group has some to spread.</summary>
    public void Repair()
    {
        lock (_lock)
        {
            foreach (var (group, keys) in _keys)
            {
                keys.RemoveAll(IsBroken);
                while (keys.Count < InitialKeys)
                {
                    AddNew(group);
                }
            }
        }
    }
}
